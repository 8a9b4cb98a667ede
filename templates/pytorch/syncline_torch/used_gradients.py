"""Tells the gradients of the last step from later ones, for loops with a closure that never call `zero_grad()`."""

from __future__ import annotations

import functools
import weakref
from collections.abc import Iterable

from torch import Tensor


class UsedGradients:
    def __init__(self) -> None:
        # After a step with a closure, the version is `None`, because a hook then notices the next backward pass.
        self._used: dict[Tensor, tuple[weakref.ref[Tensor], int | None]] = {}
        self._hooked: set[Tensor] = set()

    def afterStep(self, params: Iterable[Tensor], hasClosure: bool) -> None:
        """The gradients stay readable until the next backward pass."""
        gradients = {p: p.grad for p in params if p.grad is not None}
        self._used = {p: (weakref.ref(one), None if hasClosure else one._version) for p, one in gradients.items()}
        for p in gradients if hasClosure else []:
            if p.requires_grad and p not in self._hooked:
                self._hooked.add(p)
                handle = p.register_hook(functools.partial(UsedGradients._beforeBackward, weakref.proxy(self), p))
                weakref.finalize(self, handle.remove)

    def _beforeBackward(self, p: Tensor, _: Tensor) -> None:
        if p in self._used and self._used[p][1] is None:
            self.drop(p)

    def drop(self, p: Tensor) -> None:
        """Unless the gradient was computed after the last step."""
        if p in self._used:
            used, version = self._used.pop(p)
            if p.grad is not None and version in (None, p.grad._version) and p.grad is used():
                p.grad = None
