"""`optimizer.state`, which shows each parameter's part of the method's state vectors."""

from __future__ import annotations

from typing import Any

from torch import Tensor

from .layout import require
from .worker import Worker

TORCH_STATE_NAMES = {"exp_avg", "exp_avg_sq", "max_exp_avg_sq", "momentum_buffer", "square_avg", "sum"}
HOW_TO_RESET = "assign a tensor of the parameter's shape, or reset the whole method with `optimizer.state.clear()`"


class PublishedState:
    def __init__(self, worker: Worker) -> None:
        self.worker = worker
        self.entries: dict[Tensor, dict[str, Any]] = {}

    def publish(self, state: dict[Tensor, Any]) -> None:
        """Adds views to `state`, which has only the user's own keys."""
        worker = self.worker
        entries: list[dict[str, Any]] = [{"step": worker.state.step} for _ in worker.layers]
        for path, site in worker.state._modelSites():
            for name, value in vars(site).items():
                if isinstance(value, Tensor) and value.shape == worker.x.shape:
                    for entry, view in zip(entries, worker.weights.split(value)):
                        entry[path + name] = view
        self.entries = dict(zip(worker.weights.params, entries))
        early = sorted({name for p, entry in self.entries.items() for name in entry.keys() & state.get(p, {}).keys()})
        state.update({p: {**state.get(p, {}), **entry} for p, entry in self.entries.items()})
        require(not early, f"{early} of `optimizer.state` can only be assigned after the method's first step")

    def withdraw(self, state: dict[Tensor, Any]) -> None:
        """Applies the user's changes, and removes the views, which would keep old vectors alive during a step."""
        if not state:
            self.worker.state = self.worker.stateClass(self.worker)
            self.entries = {}
        for p, entry in self.entries.items():
            found = state.get(p, {})
            for name in found.keys() & TORCH_STATE_NAMES - entry.keys():
                raise ValueError(f"this method has no `{name}` in `optimizer.state`; it has {list(entry)}")
            for name, view in entry.items():
                assignState(name, view, found.get(name))
        for p, entry in self.entries.items():
            state[p] = {name: value for name, value in state[p].items() if name not in entry}
        self.entries = {}


def assignState(name: str, view: Any, value: Any) -> None:
    if value is view:
        return
    require(value is not None, f"`{name}` of one parameter cannot be deleted from `optimizer.state`; {HOW_TO_RESET}")
    if not isinstance(view, Tensor):
        require(value == view, "`step` of `optimizer.state` cannot be assigned; `optimizer.state.clear()` resets it")
        return
    require(getattr(value, "shape", None) == view.shape, f"`{name}` of `optimizer.state` is invalid; {HOW_TO_RESET}")
    view.copy_(value.detach())
