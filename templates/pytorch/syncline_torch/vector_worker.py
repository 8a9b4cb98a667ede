"""What a body needs unless it is elementwise: layers, losses, gradients at other points, and new tensors."""

from __future__ import annotations

import warnings
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import torch
from torch import Tensor

from .layered_state import LayeredState
from .layout import unchanged, upload
from .per_layer_number import PerLayerNumber
from .state import State
from .weights import Weights
from .worker import Worker


class VectorWorker(Worker):
    stateClass = LayeredState
    perLayerClass = PerLayerNumber

    def use(self, weights: Weights) -> None:
        super().use(weights)
        self._difference: Tensor | None = None

    def run(self, closure: Callable[..., Any] | None, batches: Iterator[Any] | None) -> Tensor | None:
        self._batch: Batch | None = None
        self._accumulated: dict[Tensor, Tensor] = {}
        loss = super().run(closure, batches)
        self._accumulated = {}
        self._batch = None
        return loss

    def _computeGradient(self) -> None:
        self._evaluate(self.x, fresh=False, backward=True)

    def _evaluate(self, point: Tensor, fresh: bool, backward: bool) -> Tensor:
        """The loss at a point. A repeated batch has the same dropout, and updates the model's buffers only once."""
        if self._closure is None or (fresh and self._batches is None and self._batch and not self._batch.isUnused):
            raise RuntimeError("this method evaluates the model itself; call `optimizer.step(loss_of, batches)`")
        if self._batch is None or (fresh and not self._batch.isUnused):
            self._batch = Batch(self._batches, self.x.device)
        batch, isAtStart = self._batch, point is self.x and self.x._version == self._version
        if self._batches is None:
            self._restoreAccumulated(isAtStart)
        batch.restoreRandomState()
        buffers = list(self.model.buffers()) if self.model and (batch.isCounted or not backward) else []
        with unchanged(buffers + ([] if point is self.x else [self.x])):
            if point is not self.x:
                self.x.data.copy_(point.reshape(-1, 1))
            loss = self._callClosure(batch.data, backward)
        batch.isUnused, batch.isCounted = False, batch.isCounted or backward
        batch.lossAtStart = loss if isAtStart else batch.lossAtStart
        return loss

    def _restoreAccumulated(self, isAtStart: bool) -> None:
        """Gradients from before `step(closure)` count for each evaluation at the weights that they were computed at."""
        params = self.weights.params
        isFirst = self._firstLoss is None
        if isFirst:
            self._accumulated = {p: p.grad.clone() for p in params if p.grad is not None}
        if self._accumulated and not isAtStart:
            message = "this method evaluates the closure at other weights, without the gradients from before `step()`"
            warnings.warn(f"{message}; accumulate all micro-batches inside the closure", stacklevel=1)
        for p in [] if isFirst and isAtStart else params:
            p.grad = self._accumulated[p].clone() if isAtStart and p in self._accumulated else None

    def measureLoss(self) -> None:
        """Sets `loss` to the mean loss of the ranks' batches, before the step."""
        own = self._batch.lossAtStart if self._batch else None
        if own is None:
            own = self._evaluate(self.x, fresh=False, backward=False)
            assert self._batch is not None
            self._batch.isUnused = True
        self.loss = self.average(self.ranks.meanInNode(own))

    @property
    def localSamples(self) -> int:
        if self._samples is None:
            raise ValueError("this method reads `localSamples`; pass `local_samples=len(dataset)` to the optimizer")
        return self._samples

    def sender(self, state: State) -> int:
        """Whose gradient an update rule has; 0 for the mean."""
        return self.rank if state._own else 0

    def indicator(self, condition: Any) -> Any:
        """A comparison of numbers as 1 or 0. It stays on the device if the numbers are there."""
        return self.tensor(condition) if isinstance(condition, Tensor) else float(condition)

    def difference(self, a: Tensor, b: Tensor) -> Tensor:
        """`a - b` in a buffer that the next call overwrites. On a CPU, fresh memory costs more than the subtraction."""
        if not a.shape == b.shape == self.x.shape:
            return a - b
        if self._difference is None:
            self._difference = torch.empty_like(self.x)
        return torch.sub(a, b, out=self._difference)

    def vector(self, numbers: Sequence[Any]) -> Tensor:
        if any(isinstance(number, Tensor) for number in numbers):
            return torch.stack([self.tensor(number) for number in numbers])[:, None]
        return upload([float(number) for number in numbers], self.x.dtype, self.x.device)[:, None]

    def full(self, shape: Sequence[int], value: Any) -> Tensor:
        return self.tensor(value).expand(shape).clone()

    def identity(self, rows: int) -> Tensor:
        return torch.eye(rows, dtype=self.x.dtype, device=self.x.device)

    def total(self, vectors: Sequence[Tensor], shape: Sequence[int]) -> Tensor:
        return torch.stack(list(vectors)).sum(0) if vectors else self.zeros(shape)

    def forEach(self, function: Callable[..., Any], *gathered: Tensor) -> Tensor:
        """Applies a function to the gathered value of each rank."""
        results = torch.stack([self.tensor(function(*values)) for values in zip(*gathered)])
        return results if results.dim() > 1 else results[:, None, None]


class Batch:
    """A batch, and the random state with which the model first saw it."""

    def __init__(self, batches: Iterator[Any] | None, device: torch.device) -> None:
        self.data = [] if batches is None else [next(batches)]
        self.device, self.isUnused, self.isCounted = device, True, False
        self.lossAtStart: Tensor | None = None
        self.cpuState = torch.get_rng_state()
        self.deviceState = None if device.type == "cpu" else getattr(torch, device.type).get_rng_state(device)

    def restoreRandomState(self) -> None:
        torch.set_rng_state(self.cpuState)
        if self.deviceState is not None:
            getattr(torch, self.device.type).set_rng_state(self.deviceState, self.device)
