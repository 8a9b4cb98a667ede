"""Runs update rules such as Adam on ranges of the weights."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from typing import Any

import torch
from torch import Tensor

from .kinds import Rule
from .layout import sizeOf
from .param_groups import PerLayer
from .state import State


class ElementwiseRule(Rule):
    """A rule in which each weight depends only on its own gradient and state.

    As in `torch.optim`, each layer has its own step count and the options of its group. Chunks keep temporary tensors
    small. On a CPU they fit in the cache, which is several times faster than whole vectors.
    """

    CHUNK = 2**17

    @classmethod
    def longChunk(cls, size: int) -> int:
        """The length of chunks on a GPU: about an eighth of the model."""
        return max(1, size // 8 // cls.CHUNK) * cls.CHUNK

    def _ranges(self, state: State, size: int) -> Iterator[tuple[int, int, int, dict[str, Any]]]:
        """Consecutive layers that are updated alike: their start, end, missed steps and arguments."""
        varying = {name: value for name, value in self.args.items() if isinstance(value, PerLayer)}
        if not state._isWhole() or not (varying or state._skipped or state._lags):
            yield 0, size, 0, {**self.args, **{name: value.current() for name, value in varying.items()}}
            return
        for index in state._skipped:
            state._lags[index] = state._lags.get(index, 0) + 1

        def settingsOf(index: int) -> tuple[bool, int, dict[str, Any]]:
            own = {name: value.values[index] for name, value in varying.items()}
            return index in state._skipped, state._lags.get(index, 0), own

        for (isSkipped, lag, own), indices in itertools.groupby(range(len(state.layers)), settingsOf):
            layers = [state.layers[index] for index in indices]
            if not isSkipped:
                yield layers[0].offset, sizeOf(layers), lag, {**self.args, **own}

    def _apply(self, state: State, x: Tensor, gradient: Tensor) -> None:
        length = self.CHUNK if x.is_cpu else self.longChunk(len(x))
        variables = vars(state)
        existing = {name: state._recall(name) for name in [*variables, *state._outgrown]}
        whole = dict(existing)
        step = state.step
        for start, end, lag, args in self._ranges(state, len(x)):
            state.step = step - lag
            state._lag = lag
            for first in range(start, end, length):
                chunk = slice(first, min(first + length, end))
                views = {name: v[chunk] for name, v in existing.items() if state.step > 0}
                variables.clear()
                variables.update(views)
                state.shape = (chunk.stop - first, 1)
                self.body(state, state.worker, x[chunk], gradient[chunk], **args)
                for name, value in variables.items():
                    if name not in whole:
                        whole[name] = torch.zeros_like(x)
                    if value is not views.get(name):
                        whole[name][chunk] = value
        variables.update(whole)
        state.step = step + 1
        state.shape = (len(x), 1)
