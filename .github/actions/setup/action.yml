name: Set up a Debian container
description: Provides micromamba, with which the test scripts install PyTorch. As root, they install everything else themselves.
runs:
  using: composite
  steps:
    - run: git config --global --add safe.directory '*'
      shell: bash
    - uses: mamba-org/setup-micromamba@v2
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
        init-shell: none
        generate-run-shell: false
