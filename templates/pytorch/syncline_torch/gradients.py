"""The gradients of the parameters as one flat vector."""

from __future__ import annotations

import functools

import torch
from torch import Tensor

from .layout import upload
from .ranks import Ranks
from .weights import Weights

SAMPLES_PER_LAYER = 8
NO_SYNC_ADVICE = "run all backward passes inside `with optimizer.no_sync():`, so that only `step()` averages gradients"
UNEQUAL_PASSES = f"the ranks differ in their number of backward passes or steps; {NO_SYNC_ADVICE}"


def isSameMemory(gradient: Tensor | None, view: Tensor) -> bool:
    return gradient is not None and not gradient.is_sparse and gradient.data_ptr() == view.data_ptr()


class Gradients:
    def __init__(self, weights: Weights, ranks: Ranks) -> None:
        self.weights = weights
        self.ranks = ranks
        self.unused: frozenset[int] = frozenset()  # the layers for which the buffer has no gradient
        self._averaged: list[Tensor | None] = []
        self._allocate()

    def _allocate(self) -> None:
        weights = self.weights
        size = len(weights.x)
        # The all-reduce also counts the ranks that have a gradient for each layer, and the ranks at an odd step.
        self._message = weights.x.new_empty(size + len(weights.layers) + 1)
        self.buffer = self._message[:size, None]
        self._views = dict(zip(weights.params, weights.split(self.buffer)))
        self._ownReferences = self._countReferences()

    def _countReferences(self) -> int:
        return torch._C._storage_Use_Count(self._message.untyped_storage()._cdata)

    def renewIfKept(self) -> None:
        """Takes a new buffer if the training loop has kept a gradient beyond `zero_grad()`."""
        adopted = sum(isSameMemory(p.grad, view) for p, view in self._views.items())
        if self._countReferences() > self._ownReferences + adopted:
            self._allocate()

    def collect(self, into: Tensor) -> None:
        views = self._views.values() if into is self.buffer else self.weights.split(into)
        unused = []
        for index, (p, view) in enumerate(zip(self.weights.params, views)):
            if p.grad is None or not p.requires_grad:
                view.zero_()
                unused.append(index)
            elif not isSameMemory(p.grad, view):
                view.copy_(p.grad.to_dense())
        if into is self.buffer:
            self.unused = frozenset(unused)

    def adopt(self, p: Tensor) -> None:
        """Makes a gradient a view of the buffer, which saves a copy of the model."""
        view = self._views.get(p)
        if view is not None and p.grad.dtype == view.dtype and not p.grad.is_sparse:
            if p.grad.stride() == view.stride() and not p.grad.requires_grad and not isSameMemory(p.grad, view):
                p.grad = view.copy_(p.grad).detach()  # a tensor of its own, which `renewIfKept` can count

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
            raise RuntimeError(UNEQUAL_PASSES)
        self.unused = frozenset(index for index, count in enumerate(users) if count == 0)

    def checkedAverage(self, step: int) -> None:
        """Raises on all ranks if another rank has already finished its backward passes."""
        self._compareRanks(isFinal=False)
        self.average(step)

    def finishAveraging(self, step: int) -> None:
        """Averages unless `backward()` has done so, and checks that all ranks will apply the same gradient."""
        if not self._averaged:
            self.checkedAverage(step)
        self._compareRanks(isFinal=True)

    def _compareRanks(self, isFinal: bool) -> None:
        """The message has the same size in `backward()` and `step()`, so that ranks in different phases meet here."""
        if self.ranks.count == 1:
            return
        sample = self._message.index_select(0, self._sampledIndices).nan_to_num()
        own = torch.cat([sample.new_full((1,), isFinal), sample])
        bounds = torch.stack([own, -own])
        try:
            self.ranks.allReduceMax(bounds)
        except RuntimeError as error:
            raise RuntimeError(f"another rank has failed, or {UNEQUAL_PASSES}") from error
        highest, negatedLowest = bounds.cpu()
        if highest[0] != -negatedLowest[0]:
            raise RuntimeError(UNEQUAL_PASSES)
        if isFinal and not torch.allclose(highest, -negatedLowest, rtol=1e-4, atol=1e-30):
            raise RuntimeError(f"the ranks have changed the averaged gradients in different ways; {NO_SYNC_ADVICE}")

    @functools.cached_property
    def _sampledIndices(self) -> Tensor:
        indices = {
            layer.offset + k * (layer.rows * layer.columns - 1) // (SAMPLES_PER_LAYER - 1)
            for layer in self.weights.layers
            for k in range(SAMPLES_PER_LAYER)
        }
        return upload(sorted(indices), torch.int64, self.buffer.device)

    def writeBack(self) -> None:
        for index, (p, view) in enumerate(self._views.items()):
            if index not in self.unused and not isSameMemory(p.grad, view):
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
