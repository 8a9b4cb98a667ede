"""The rules of ROCm, CUDA and Python installations, with stand-ins. `same_losses.py` calls these checks."""

from __future__ import annotations

import importlib.util
import os
import sysconfig
import tempfile
from pathlib import Path
from unittest import mock

import syncline_objects
import torch
from syncline_gpus import PINNED, keep_assigned_device, visible_devices
from syncline_random import RandomState, seed_all


def check_visible_devices() -> None:
    """PyTorch's own `_parse_visible_devices` tells which GPU a process would use."""
    parse = torch.cuda._parse_visible_devices
    cases = [
        (None, {}, [0, 1, 2]),
        (None, {"CUDA_VISIBLE_DEVICES": "2, 3", "HIP_VISIBLE_DEVICES": "7"}, [2, 3]),
        (None, {"CUDA_VISIBLE_DEVICES": "GPU-a,GPU-b"}, ["GPU-a", "GPU-b"]),
        ("6.4", {"HIP_VISIBLE_DEVICES": "4,5,6", "CUDA_VISIBLE_DEVICES": "0"}, [4, 5, 6]),
        ("6.4", {"CUDA_VISIBLE_DEVICES": "2,3"}, [2, 3]),
        ("6.4", {"ROCR_VISIBLE_DEVICES": "4,5", "CUDA_VISIBLE_DEVICES": "4,5"}, [0, 1]),
    ]
    for hip, variables, expected in cases:
        with mock.patch.object(torch.version, "hip", hip), mock.patch.dict(os.environ, variables, clear=True):
            with mock.patch.object(torch.cuda, "device_count", lambda: min(3, len(parse()))):
                devices = visible_devices("cuda")
            used = []
            for name in devices["names"]:
                os.environ.update({devices["variable"]: name, PINNED: devices["variable"]})
                keep_assigned_device()
                os.environ.update(variables)  # as the user's file does
                used.append(parse()[0])
                os.environ.__class__ = os._Environ
            assert used == expected, (hip, variables, used)


def check_queued_seed() -> None:
    """Until CUDA is initialized, `torch.cuda.manual_seed` only queues a call (`_lazy_call` of torch.cuda)."""
    torch.cuda.manual_seed(7)
    queued = torch.cuda._lazy_seed_tracker.get_calls()[-1][0]
    state = RandomState()
    seed_all(1)
    state.restore()
    assert torch.cuda._lazy_seed_tracker.get_calls()[-1][0] is queued


def check_standard_library() -> None:
    """Homebrew's `sys.base_prefix` is a link, while modules have real paths (mypy issue 21474)."""
    with tempfile.TemporaryDirectory() as folder:
        link = Path(folder, "opt")
        link.symlink_to(os.path.dirname(os.__file__))
        with mock.patch.object(sysconfig, "get_path", lambda _: str(link)):
            objects = importlib.util.module_from_spec(syncline_objects.__spec__)
            syncline_objects.__spec__.loader.exec_module(objects)
        paths = [tempfile.__file__, link / "tempfile.py", Path(folder, "model.py")]
        assert [objects.is_users(str(path)) for path in paths] == [False, False, True]


def check_environments() -> None:
    check_visible_devices()
    check_queued_seed()
    check_standard_library()
