"""Keeps each process of a sweep on its own GPU. `placement.ts` assigns them."""

from __future__ import annotations

import os
from typing import Any

import torch

# Names the variable with which Syncline has selected the GPU of this process.
PINNED = "SYNCLINE_PINNED_VARIABLE"


def visible_devices(kind: str) -> dict[str, Any]:
    """The variable that selects devices of a kind, and its current items. Call it after the user's file has run.

    The rules are those of `torch.cuda._parse_visible_devices`: under ROCm, `HIP_VISIBLE_DEVICES` takes precedence, and
    counts among the devices that `ROCR_VISIBLE_DEVICES` leaves.
    """
    backend = getattr(torch, kind)
    variable = f"{kind.upper()}_VISIBLE_DEVICES"
    listed = os.environ.get(variable)
    if kind == "cuda" and torch.version.hip:
        variable = "HIP_VISIBLE_DEVICES"
        listed = os.environ.get(variable, None if "ROCR_VISIBLE_DEVICES" in os.environ else listed)
    names = [str(k) for k in range(backend.device_count())]
    if listed is not None:
        names = [name.strip() for name in listed.split(",")][: len(names)]
    # Other backends follow the convention of CUDA only if the variable is set. A file may also select one GPU itself.
    is_selectable = kind == "cuda" or listed is not None
    has_selected = is_selectable and backend.is_initialized() and backend.current_device() != 0
    return {"variable": variable, "names": names if is_selectable and not has_selected else names[:1]}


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
