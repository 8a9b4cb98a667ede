"""Compressors that have no wire format of their own."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from torch import Tensor

from .compressed import Compressor, Part
from .kinds import Kind
from .state import State
from .worker import Worker


class Uncompressed(Compressor):
    def _compress(self, state: State, v: Tensor) -> tuple[Tensor, list[Part]]:
        return v.clone(), []


class CompressorBody(Kind, Compressor):
    """A body defines no wire format, so its result is sent uncompressed."""

    def _compress(self, state: State, v: Tensor) -> tuple[Tensor, list[Part]]:
        return self._run(state, v[:, None]), []


class Piecewise(Compressor):
    def __init__(self, values: Sequence[Compressor], at: Sequence[int]) -> None:
        self.values, self.at = values, at

    def _stage(self, worker: Worker) -> int:
        return sum(worker.state.step >= start for start in self.at)

    def _compress(self, state: State, v: Tensor) -> tuple[Tensor, list[Part]]:
        stage = self._stage(state.worker)
        return self.values[stage]._compress(state.at(stage), v)

    def averager(self, worker: Worker) -> Callable[[State, Tensor], Tensor] | None:
        stage = self._stage(worker)
        average = self.values[stage].averager(worker)
        return None if average is None else lambda state, v: average(state.at(stage), v)
