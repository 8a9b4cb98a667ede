"""Seeds and restores the global random generators of all devices. Exported training scripts include this code."""

from __future__ import annotations

import contextlib
import functools
import random
import sys
from typing import Any

import torch


def seed_all(seed: int, device_seed: int | None = None) -> None:
    """Seeds Python, NumPy, the CPU and every accelerator, because a user's code can draw on any of them."""
    # PyTorch formats a stack trace for each accelerator that is not in use, which takes longer than a small gradient.
    limit = vars(sys).get("tracebacklimit")
    sys.tracebacklimit = 0
    try:
        torch.manual_seed(seed if device_seed is None else device_seed)
    finally:
        if limit is None:
            del sys.tracebacklimit
        else:
            sys.tracebacklimit = limit
    torch.default_generator.manual_seed(seed)
    random.seed(seed)
    if "numpy" in sys.modules:
        sys.modules["numpy"].random.seed(seed % 2**32)


@functools.lru_cache(maxsize=None)
def seed_later_backends() -> None:
    """Gives the current seed to a backend that the user's code imports, such as `torch_npu`, when it registers."""
    register = torch._register_device_module

    def register_and_seed(name: str, backend: Any) -> None:
        register(name, backend)
        with contextlib.suppress(AttributeError):
            backend.manual_seed_all(torch.initial_seed())

    torch._register_device_module = register_and_seed


def is_initialized(backend: Any) -> bool:
    """A backend without lazy initialization is ready if it is available."""
    return bool(backend.is_initialized() if hasattr(backend, "is_initialized") else backend.is_available())


class RandomState:
    """The current state of all global generators. It initializes no GPU, which would fix the visible devices."""

    def __init__(self) -> None:
        numpy = sys.modules.get("numpy")
        self.seed = torch.initial_seed()
        self.cpu = torch.get_rng_state()
        self.python = random.getstate()
        self.numpy = numpy and numpy.random.get_state()
        self.mps = torch.mps.get_rng_state() if hasattr(torch, "mps") and torch.backends.mps.is_available() else None
        self.devices: list[tuple[Any, int, torch.Tensor]] = []
        # A backend that is not initialized has drawn nothing, and has queued the last call that seeded it.
        self.queued_seeds: list[tuple[Any, Any]] = []
        for name in ("cuda", "xpu", getattr(torch._C, "_get_privateuse1_backend_name", str)()):
            backend: Any = getattr(torch, name, None)
            if hasattr(backend, "get_rng_state") and is_initialized(backend):
                self.devices += [(backend, k, backend.get_rng_state(k)) for k in range(backend.device_count())]
            elif hasattr(backend, "_lazy_seed_tracker"):
                calls = backend._lazy_seed_tracker.get_calls()
                self.queued_seeds += [(backend, call[0]) for call in calls[-1:] if call]

    def restore(self) -> None:
        seed_all(self.seed)
        torch.set_rng_state(self.cpu)
        random.setstate(self.python)
        if self.numpy:
            sys.modules["numpy"].random.set_state(self.numpy)
        if self.mps is not None:
            torch.mps.set_rng_state(self.mps)
        for backend, index, state in self.devices:
            backend.set_rng_state(state, index)
        for backend, call in self.queued_seeds:
            backend._lazy_call(call, seed=True)
