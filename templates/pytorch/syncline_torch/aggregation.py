"""The wrapper of a translated aggregator."""

from __future__ import annotations

from torch import Tensor

from .kinds import Kind
from .state import State


class Aggregator(Kind):
    takesWeights = False

    def __call__(self, state: State, vectors: Tensor, weights: Tensor | None = None) -> Tensor:
        """`weights` has a number for each vector, with the mean 1."""
        state._enter(vectors)
        state.workers = len(vectors)
        state._purpose = state._purpose or "aggregator"
        inputs = [vectors.reshape(len(vectors), -1, 1), *([weights] if self.takesWeights else [])]
        return self._run(state, *inputs).as_subclass(Tensor).reshape(vectors.shape[1:])
