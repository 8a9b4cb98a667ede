#!/usr/bin/env bash
# Prints the path of a Python with PyTorch: the one in SYNCLINE_PYTHON, or one from conda-forge, which it installs (2 GB) with a linter and a
# type checker unless it is in the cache folder already. With SYNCLINE_HUGGING_FACE=1, it is a second environment that also has their libraries.
set -euo pipefail

has_torch='import importlib.util, sys; sys.exit(importlib.util.find_spec("torch") is None)'
if [ -n "${SYNCLINE_PYTHON:-}" ] && "$SYNCLINE_PYTHON" -c "$has_torch" 2>/dev/null; then
  echo "$SYNCLINE_PYTHON"
  exit
fi

packages=(python=3.12 pytorch-cpu=2.13 numpy ruff mypy)
prefix=${XDG_CACHE_HOME:-$HOME/.cache}/syncline-tests/torch
if [ -n "${SYNCLINE_HUGGING_FACE:-}" ]; then
  packages+=(transformers accelerate)
  prefix+=-hugging-face
fi
# The marker lists the packages and is written last, so that changed versions and interrupted installations are repeated.
marker=$prefix/.syncline-installed
if [ "$(cat "$marker" 2>/dev/null)" != "${packages[*]}" ]; then
  if ! command -v micromamba >/dev/null; then
    echo 'These tests need PyTorch. Name a Python that has it in SYNCLINE_PYTHON, or install micromamba, which gets it for these tests alone.' >&2
    exit 1
  fi
  rm -rf "$prefix"
  micromamba create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge "${packages[@]}" >&2
  echo "${packages[*]}" >"$marker"
fi
echo "$prefix/bin/python"
