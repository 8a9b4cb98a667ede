"""Keeps each process of a sweep on its own GPU. `placement.ts` assigns them."""

from __future__ import annotations

import os
from typing import Any

import torch
from syncline_random import is_initialized

# Names the variable with which Syncline has selected the GPU of this process.
PINNED = "SYNCLINE_PINNED_VARIABLE"


def visible_devices(kind: str) -> dict[str, Any]:
    """The variable that selects devices of a kind, and its items to choose from.

    It follows `torch.cuda._parse_visible_devices`: under ROCm, `HIP_VISIBLE_DEVICES` takes precedence, and
    counts among the devices that `ROCR_VISIBLE_DEVICES` leaves.
    """
    variable = f"{kind.upper()}_VISIBLE_DEVICES"
    listed = os.environ.get(variable)
    if kind == "cuda" and torch.version.hip:
        variable = "HIP_VISIBLE_DEVICES"
        listed = os.environ.get(variable, None if "ROCR_VISIBLE_DEVICES" in os.environ else listed)
    # Other backends follow the convention of CUDA only if the variable is set.
    if kind != "cuda" and listed is None:
        return {"variable": variable, "names": []}
    backend = getattr(torch, kind)
    if is_initialized(backend) and backend.current_device() != 0:  # the file has selected one GPU itself
        return {"variable": variable, "names": []}
    count = backend.device_count()
    names = [str(k) for k in range(count)] if listed is None else [name.strip() for name in listed.split(",")]
    return {"variable": variable, "names": names[:count]}


def keep_assigned_device() -> None:
    """Ignores changes of the variable by the user's code. The assigned GPU is one of the GPUs that this code lists."""
    variable = os.environ.pop(PINNED, None)
    if variable is None:
        return

    class PinnedEnvironment(os._Environ):  # type: ignore[type-arg]
        def __setitem__(self, key: str, value: str) -> None:
            if key != variable:
                super().__setitem__(key, value)

        def __delitem__(self, key: str) -> None:
            if key != variable:
                super().__delitem__(key)

    os.environ.__class__ = PinnedEnvironment
