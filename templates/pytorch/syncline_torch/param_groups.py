"""Passes the options of PyTorch's parameter groups to the arguments of a body."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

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
            self.arguments[name] = worker.perLayerClass.of(name, [own[name] for own in byLayer], worker)


class PerLayer:
    """An argument that differs between parameter groups."""

    def __init__(self, name: str, values: list[Any], worker: Worker) -> None:
        self.name = name
        self.values = values
        self.worker = worker

    @classmethod
    def of(cls, name: str, values: list[Any], worker: Worker) -> Any:
        return values[0] if len(set(values)) == 1 else cls(name, values, worker)

    def current(self) -> Any:
        if self.worker.layer is None:
            raise ValueError(
                f"the method uses `{self.name}` as one number for the whole model; "
                "give all parameter groups the same value, or use it inside `for each layer`"
            )
        return self.values[self.worker.layer]
