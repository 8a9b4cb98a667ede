#!/usr/bin/env bash
# Lints every Python file with Ruff, and type-checks all but the tests with mypy. Both come with the PyTorch of the tests.
set -euo pipefail
cd "$(dirname "$0")/../.."
python=$(bash scripts/setup/setup-torch.sh)

mapfile -t files < <(find . \( -name node_modules -o -name '.?*' -o -path ./dist -o -name out \) -prune -o -name '*.py' -print)
"$python" -m ruff check --config scripts/test/ruff.toml "${files[@]}"
mapfile -t sources < <(printf '%s\n' "${files[@]}" | grep -v -e '^./test/' -e '^./python/tests/')
"$python" -m mypy --config-file test/torch/mypy.ini "${sources[@]}"
