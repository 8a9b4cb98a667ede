"""The variables that bodies keep between steps."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

import torch
from torch import Tensor

from .layout import Layer, isCompressed, mapTensors, padded, sizeOf

if TYPE_CHECKING:
    from .worker import Worker


class State:
    """The `state` variables of a body, as attributes. Each call site in the body has a State of its own.

    Members for the support code start with an underscore, so that they cannot collide with the variables.
    """

    __slots__ = """__dict__ _lag _lags _outgrown _own _prefix _purpose _sites _skipped
        index layers shape step worker workers""".split()

    def __init__(self, worker: Worker) -> None:
        self.worker: Worker = worker
        self.workers: int = worker.count
        self.layers: list[Layer] = worker.layers
        self.shape: tuple[int, int] = (sizeOf(worker.layers), 1)
        self.step = 0
        self.index = 0
        self._own, self._prefix, self._purpose = True, "", ""  # these select the random stream
        self._sites: dict[str, State] = {}
        self._skipped: frozenset[int] = frozenset()  # the layers that an update rule leaves out in this call
        self._lags: dict[int, int] = {}  # by layer, the number of calls that it has missed
        self._lag = 0  # the same for the layers that are being updated
        self._outgrown: dict[str, Any] = {}  # variables from before layers were added

    def __contains__(self, name: str) -> bool:
        return name in vars(self)

    def __getattr__(self, name: str) -> Any:
        """Tells type checkers that bodies add attributes."""
        raise AttributeError(name)

    def __setattr__(self, name: str, value: Any) -> None:
        """After layers were added, the body initializes a variable again, and the earlier layers keep their values."""
        if name not in self.__slots__ and name in self._outgrown:
            value = withPrefix(value, self._outgrown.pop(name))
        object.__setattr__(self, name, value)

    @property
    def rows(self) -> int:
        return self.shape[0]

    @property
    def columns(self) -> int:
        return self.shape[1]

    def at(self, *key: object) -> State:
        """The state of a call site. In a loop, the key includes the iteration."""
        name = " ".join(map(str, key))
        if name not in self._sites:
            self._sites[name] = type(self)(self.worker)
        site = self._sites[name]
        for inherited in ("workers", "layers", "shape", "index", "_own", "_prefix", "_purpose", "_skipped"):
            object.__setattr__(site, inherited, getattr(self, inherited))
        return site

    def shared(self, *key: object) -> State:
        """The same for a call whose result is replicated: all ranks draw the same random numbers in it."""
        site = self.at(*key)
        site._own = False
        return site

    def _enter(self, v: Tensor) -> None:
        """A kind that is called with anything but the whole model sees it as a single layer."""
        if v.shape[-2:] != (sizeOf(self.layers), 1):
            self.layers = [Layer(0, v.size(-2), v.size(-1))]
        self.shape = (sizeOf(self.layers), 1)

    def _isWhole(self) -> bool:
        return self.layers is self.worker.layers

    def _recall(self, name: str) -> Any:
        """A vector that the support code has stored, or `None`. It is zero for layers that were added since."""
        if name in self._outgrown:
            vars(self)[name] = padded(self._outgrown.pop(name), len(self.worker.x))
        return vars(self).get(name)

    def _modelSites(self, path: str = "") -> Iterator[tuple[str, State]]:
        """This state and its call sites outside of `eachLayer`, with their paths."""
        yield path, self
        for name, site in self._sites.items():
            if not name.startswith(("layer ", "layer#")):
                yield from site._modelSites(f"{path}{name}.")

    def _grow(self) -> None:
        """Follows the worker, after layers were appended to its weights."""
        for _, site in self._modelSites():
            site._lags.update(dict.fromkeys(range(len(self.layers), len(self.worker.layers)), site.step))
            for name, value in list(vars(site).items()):
                first = value[0] if isinstance(value, list) and value else value
                if isinstance(first, Tensor) and first.shape[-2:] == self.shape:
                    site._outgrown[name] = vars(site).pop(name)
        self.layers = self.worker.layers
        self.shape = (sizeOf(self.layers), 1)

    def _save(self) -> dict[str, Any]:
        variables = {**vars(self), **self._outgrown}
        return {
            "step": self.step,
            "variables": mapTensors(variables, lambda v: v.as_subclass(Tensor)),
            "compressed": [name for name, value in variables.items() if isCompressed(value)],
            "outgrown": list(self._outgrown),
            "lags": dict(self._lags),
            "sites": {name: site._save() for name, site in self._sites.items()},
        }

    def _load(self, saved: dict[str, Any]) -> None:
        """`set_state_dict` can drop empty containers, and turn keys into strings."""
        x = self.worker.x
        self.step = saved["step"]
        self._lags = {int(index): lag for index, lag in saved.get("lags", {}).items()}
        for name, value in saved.get("variables", {}).items():
            value = mapTensors(value, lambda v: v.to(x if v.is_floating_point() else x.device, copy=True))
            variables = self._outgrown if name in saved.get("outgrown", []) else vars(self)
            variables[name] = self.worker.withParts(value, []) if name in saved.get("compressed", []) else value
        for name, site in saved.get("sites", {}).items():
            self.at(name)._load(site)


def withPrefix(value: Any, prefix: Any) -> Any:
    if isinstance(value, list):
        return [withPrefix(*pair) for pair in zip(value, prefix)]
    return torch.cat([prefix, value[..., prefix.size(-2) :, :]], dim=-2)
