"""What a body can ask of its rank: gradients, losses, means and new tensors."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import torch
from torch import Tensor, nn

from .agreement import Agreement
from .kinds import Rule, Setup
from .layout import Layer, require, unchanged, upload
from .ranks import Ranks
from .state import State
from .weights import Weights
from .wrappers import DdpWatcher


class Worker:
    """Vectors are matrices with one column. A subclass defines the step, in `_update`."""

    isSynchronous = False  # whether the method uses nothing but the mean gradient

    def __init__(
        self, setup: Setup, weights: Weights, ranks: Ranks, model: nn.Module | None, localSamples: int | None
    ) -> None:
        if len(setup.neighbors) not in (0, ranks.count):
            raise ValueError(f"the network of this method has {len(setup.neighbors)} ranks, found {ranks.count}")
        self.setup = setup
        self.ranks = ranks
        self.rank: int = ranks.rank
        self.count: int = ranks.count
        self.model = model
        self.isReplicated = isinstance(setup.method, Rule) and setup.compressor is None  # all ranks have one state
        self.agreement: Agreement = Agreement(ranks, self.isSynchronous)
        self.ddp: DdpWatcher = DdpWatcher(ranks, self.isSynchronous)
        self.loaded: Any = None  # `LoadedWeights`, until the step after a checkpoint was loaded
        self.layer: int | None = None  # in `eachLayer`, the index of the model's layer
        self._samples = localSamples
        self.use(weights)
        self.state: State = State(self)
        self.streams: dict[str, list[int]] = {}  # the state of each random stream

    def use(self, weights: Weights) -> None:
        self.weights: Weights = weights
        self.x: Tensor = weights.x
        self.layers: list[Layer] = weights.layers
        self._difference: Tensor | None = None

    def watch(self, params: list[Tensor]) -> None:
        """Receives all parameters of the optimizer, also frozen ones."""
        self.ddp.params = params

    def forgetGradients(self) -> None:
        """Called when the gradients were used or discarded."""

    def afterLoading(self, isConsolidated: bool) -> None:
        """Called after `load_state_dict`."""

    def include(self, params: Sequence[Tensor]) -> None:
        """Appends the parameters that have become trainable. Until then they cost no memory and no messages."""
        known = set(map(id, self.weights.params))
        require(known <= set(map(id, params)), "parameters were removed or replaced; create a new optimizer")
        added = [p for p in params if p.requires_grad and id(p) not in known and p.numel()]
        if added:
            self.weights.read()
            before = self.x
            self.use(Weights(self.weights.params + added))
            self.x[: len(before)] = before
            self.state._grow()

    def run(self, closure: Callable[..., Any] | None, batches: Iterator[Any] | None) -> Tensor | None:
        self.weights.read()
        self._closure = closure
        self._batches = batches
        self._version = self.x._version
        self._batch: Batch | None = None
        self._firstLoss: Tensor | None = None
        self._update()
        self.weights.write()
        self._batch = self._closure = self._batches = None
        return self._firstLoss

    def _update(self) -> None:
        raise NotImplementedError

    def _applyRule(self, gradient: Tensor, unused: frozenset[int]) -> None:
        assert isinstance(self.setup.method, Rule)
        state = self.state.shared("rule")
        state._skipped = unused
        self.setup.method._apply(state, self.x, gradient)
        self.state.step += 1

    def _evaluate(self, point: Tensor, fresh: bool, backward: bool) -> Tensor:
        """The loss at a point. A repeated batch has the same dropout, and updates the model's buffers only once."""
        if self._closure is None or (fresh and self._batches is None and self._batch and not self._batch.isUnused):
            raise RuntimeError("this method evaluates the model itself; call `optimizer.step(loss_of, batches)`")
        if self._batch is None or (fresh and not self._batch.isUnused):
            self._batch = Batch(self._batches, self.x.device)
        batch, isAtStart = self._batch, point is self.x and self.x._version == self._version
        batch.restoreRandomState()
        buffers = list(self.model.buffers()) if self.model and (batch.isCounted or not backward) else []
        with unchanged(buffers + ([] if point is self.x else [self.x])):
            if point is not self.x:
                self.x.data.copy_(point.reshape(-1, 1))
            self.weights.write()
            for p in self.weights.params:
                p.grad = None
            with torch.set_grad_enabled(backward or self._batches is None):
                loss = self._closure(*batch.data)
                # `loss_of` may have accumulated the gradient itself, and return a number.
                isDone = isinstance(loss, float) and any(p.grad is not None for p in self.weights.params)
                if backward and self._batches is not None and not isDone:
                    loss.backward()
        loss = self.tensor(math.nan if loss is None else loss).detach().reshape(())
        batch.isUnused, batch.isCounted = False, batch.isCounted or backward
        batch.lossAtStart = loss if isAtStart else batch.lossAtStart
        self._firstLoss = loss if self._firstLoss is None else self._firstLoss
        return loss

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

    def average(self, v: Any) -> Tensor:
        """The mean over the ranks. Like `dist.all_reduce`, it may overwrite a vector that it is given."""
        total = v if v.dim() else v.clone()
        self.ranks.allReduce(total)
        return total.div_(self.count)

    def skippedLayers(self, gradient: Tensor) -> frozenset[int]:
        """The layers that an update rule leaves out for this gradient."""
        return self.weights.frozen

    def withParts(self, v: Tensor, parts: list[Any]) -> Tensor:
        """`v` with its compressed form, if the method can send that."""
        return v.as_subclass(Tensor)

    def tensor(self, value: Any) -> Tensor:
        """A number or a mask with the dtype and device of the weights."""
        return value.to(self.x) if isinstance(value, Tensor) else upload(float(value), self.x.dtype, self.x.device)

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

    def zeros(self, shape: Sequence[int]) -> Tensor:
        return self.x.new_zeros(shape)

    def identity(self, rows: int) -> Tensor:
        return torch.eye(rows, dtype=self.x.dtype, device=self.x.device)

    def where(self, condition: Tensor, whenTrue: Any, whenFalse: Any) -> Tensor:
        return torch.where(condition, self.tensor(whenTrue), self.tensor(whenFalse))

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
