"""The wrapper of a translated schedule."""

from __future__ import annotations

from typing import Any

from .kinds import Kind
from .state import State


class Schedule(Kind):
    def __call__(self, state: State, step: float) -> Any:
        """A schedule also advances for layers that have missed steps."""
        lag = state._lag
        state._lag = 0
        result = self.body(state, state.worker, step + lag, **self.args)
        state._lag = lag
        return result
