"""Passes the options of PyTorch's parameter groups to the arguments of a body."""

from __future__ import annotations

import operator
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

import torch
from torch import Tensor

from .layout import isCompressed

if TYPE_CHECKING:
    from .kinds import Setup
    from .worker import Worker


# The names that a body can have for each option. `betas` stands for `beta1` and `beta2`.
GROUP_OPTIONS = {
    "weight_decay": ["weightDecay", "weight_decay", "wd"],
    "momentum": ["momentum"],
    "eps": ["epsilon", "eps"],
    "dampening": ["dampening"],
    "nesterov": ["nesterov"],
    "amsgrad": ["amsgrad"],
    "maximize": [],
    "betas": [],
}


class GroupOptions:
    """The arguments of the body that has the learning rate."""

    def __init__(self, setup: Setup) -> None:
        self.arguments = setup.method.args
        for name in setup.lr[:-1]:
            self.arguments = self.arguments[name].args
        numbers = {name.rstrip("_"): name for name, value in self.arguments.items() if isinstance(value, (int, float))}
        self.names = {option: numbers[name] for option, own in GROUP_OPTIONS.items() for name in own if name in numbers}
        if setup.lr:
            self.names["lr"] = setup.lr[-1]
        self.defaults = {"lr": 1.0, **{option: self.arguments[name] for option, name in self.names.items()}}
        if "beta1" in numbers and "beta2" in numbers and "momentum" not in numbers:
            self.defaults["betas"] = (self.arguments["beta1"], self.arguments["beta2"])

    def _argumentsOf(self, group: dict[str, Any]) -> dict[str, float]:
        if "lr" not in self.names and group["lr"] != 1:
            raise ValueError("the method has no learning rate to set; name one of its parameters `lr`")
        for option in GROUP_OPTIONS:
            if option not in self.defaults and group.get(option):
                raise ValueError(f"this export has no option `{option}`; set it in the experiment and export again")
        found = {name: float(group[option]) for option, name in self.names.items()}
        if "betas" in self.defaults:
            found["beta1"], found["beta2"] = map(float, group["betas"])
        return found

    def apply(self, groups: list[dict[str, Any]], worker: Worker) -> None:
        byParameter: dict[int, dict[str, float]] = {}
        for group in groups:
            byParameter.update(dict.fromkeys(map(id, group["params"]), self._argumentsOf(group)))
        byLayer = [byParameter[id(p)] for p in worker.weights.params]
        for name in byLayer[0]:
            self.arguments[name] = PerLayer.of(name, [own[name] for own in byLayer], worker)


def layerwise(operation: Callable[[Any, Any], Any], isReflected: bool = False) -> Callable[[PerLayer, Any], Any]:
    return lambda self, other: self.combine((lambda a, b: operation(b, a)) if isReflected else operation, other)


class PerLayer:
    """An argument that differs between parameter groups. Arithmetic with a vector uses the value of each layer."""

    def __init__(self, name: str, values: list[Any], worker: Worker) -> None:
        self.name = name
        self.values = values
        self.worker = worker

    @staticmethod
    def of(name: str, values: list[Any], worker: Worker) -> Any:
        return values[0] if len(set(values)) == 1 else PerLayer(name, values, worker)

    def current(self) -> Any:
        if self.worker.layer is None:
            raise ValueError(
                f"the method uses `{self.name}` as one number for the whole model; "
                "give all parameter groups the same value, or use it inside `for each layer`"
            )
        return self.values[self.worker.layer]

    def combine(self, operation: Callable[[Any, Any], Any], other: Any) -> Any:
        worker = self.worker
        if worker.layer is None and not (isinstance(other, Tensor) and other.dim()):
            others = other.values if isinstance(other, PerLayer) else [other] * len(self.values)
            return PerLayer.of(self.name, list(map(operation, self.values, others)), worker)
        if worker.layer is None and other.shape[-2:] == worker.x.shape and not isCompressed(other):
            parts = other.split([layer.rows * layer.columns for layer in worker.layers], dim=-2)
            return torch.cat(list(map(operation, self.values, parts)), dim=-2)
        return operation(self.current(), other)

    def __bool__(self) -> bool:
        return all(self.values) or bool(self.current())

    def __float__(self) -> float:
        return float(self.current())

    def __neg__(self) -> Any:
        return self.combine(operator.mul, -1)

    __add__ = __radd__ = layerwise(operator.add)
    __mul__ = __rmul__ = layerwise(operator.mul)
    __sub__, __rsub__ = layerwise(operator.sub), layerwise(operator.sub, True)
    __truediv__, __rtruediv__ = layerwise(operator.truediv), layerwise(operator.truediv, True)
    __pow__, __rpow__ = layerwise(operator.pow), layerwise(operator.pow, True)
    __lt__, __le__ = layerwise(operator.lt), layerwise(operator.le)
    __gt__, __ge__ = layerwise(operator.gt), layerwise(operator.ge)
    __eq__, __ne__ = layerwise(operator.eq), layerwise(operator.ne)  # type: ignore[assignment]
