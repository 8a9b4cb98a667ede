"""Runs the tests of this folder on two ranks, in a working directory with the exports of loops.syncline."""

import importlib
import json
import warnings
from pathlib import Path

from launch import run_tests

for expected in ("this rank", "the next step will fail", "the method communicates", "find_unused_parameters"):
    warnings.filterwarnings("ignore", expected)
errors = {}
# The mock device comes last, because PyTorch treats it as the machine's accelerator once it is imported.
for name in ("parameters", "backward_passes", "checkpoints", "other_code", "on_device"):
    errors.update(run_tests(2, vars(importlib.import_module(name))))
Path("errors.json").write_text(json.dumps(errors))
