"""The gradients of the parameters as one flat vector."""

from __future__ import annotations

import torch
from torch import Tensor

from .layout import upload
from .ranks import Ranks
from .weights import Weights


class Gradients:
    def __init__(self, weights: Weights, ranks: Ranks) -> None:
        self.weights = weights
        self.ranks = ranks
        size = len(weights.x)
        # The all-reduce also counts the ranks that have a gradient for each layer, and the ranks at an odd step.
        self._message = weights.x.new_empty(size + len(weights.layers) + 1)
        self.buffer = self._message[:size, None]
        self._views = dict(zip(weights.params, weights.split(self.buffer)))
        self.unused: frozenset[int] = frozenset()  # the layers for which the buffer has no gradient
        self._averaged: list[Tensor | None] = []

    def collect(self, into: Tensor) -> None:
        views = self._views.values() if into is self.buffer else self.weights.split(into)
        unused = []
        for index, (p, view) in enumerate(zip(self.weights.params, views)):
            if p.grad is None or not p.requires_grad:
                view.zero_()
                unused.append(index)
            elif p.grad is not view:
                view.copy_(p.grad.to_dense())
        if into is self.buffer:
            self.unused = frozenset(unused)

    def adopt(self, p: Tensor) -> None:
        """Makes a gradient a view of the buffer, which saves a copy of the model."""
        view = self._views.get(p)
        if view is not None and p.grad is not view and p.grad.dtype == view.dtype and not p.grad.is_sparse:
            if p.grad.stride() == view.stride() and not p.grad.requires_grad:
                p.grad = view.copy_(p.grad)

    def average(self, step: int) -> None:
        """Replaces the buffer by its mean over the ranks."""
        if self.ranks.count == 1:
            return
        counts = self._message[len(self.buffer) :]
        isUsed = [index not in self.unused for index in range(len(self._views))]
        counts.copy_(upload([*isUsed, step % 2], counts.dtype, counts.device))
        self.ranks.allReduce(self._message)
        self.buffer.div_(self.ranks.count)
        *users, nOdd = counts.tolist()
        if nOdd not in (0, self.ranks.count):
            raise RuntimeError(
                "the ranks differ in their number of backward passes or steps; "
                "run all but the last backward pass of a step inside `with optimizer.no_sync():`"
            )
        self.unused = frozenset(index for index, count in enumerate(users) if count == 0)

    def writeBack(self) -> None:
        for index, (p, view) in enumerate(self._views.items()):
            if index not in self.unused and p.grad is not view:
                if p.grad is None or p.grad.is_sparse:
                    p.grad = torch.empty_like(p)
                p.grad.copy_(view)

    @property
    def areAveraged(self) -> bool:
        """Whether the parameters still have the gradient tensors that were averaged."""
        return bool(self._averaged) and all(p.grad is kept for p, kept in zip(self.weights.params, self._averaged))

    @areAveraged.setter
    def areAveraged(self, value: bool) -> None:
        self._averaged = [p.grad for p in self.weights.params] if value else []
