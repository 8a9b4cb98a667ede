#!/usr/bin/env bash
# Tests the Python package as users have it: its wheel, installed outside of the clone, with the Python and pandas of Debian.
set -euo pipefail
cd "$(dirname "$0")/../.."
PYTHON=/usr/bin/python3
export PYTHON
packages=(python3-pandas python3-ipython python3-build python3-wheel python3-venv)
$PYTHON -c 'import pandas, IPython, build, wheel, venv, ensurepip' 2>/dev/null || bash scripts/setup/install-debian.sh "${packages[@]}"
node scripts/release/package-python.mjs

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
$PYTHON -m venv --system-site-packages "$folder/environment"
"$folder/environment/bin/pip" install --quiet --no-index --no-deps --disable-pip-version-check dist/syncline-*.whl
cp -r python/tests examples/getting-started.syncline "$folder"
results=$(realpath -m "${SYNCLINE_RESULTS:-out/python.json}")
export SYNCLINE_CODE_CACHE=$folder/compiled
cd "$folder"
environment/bin/python tests/run.py "$results"
