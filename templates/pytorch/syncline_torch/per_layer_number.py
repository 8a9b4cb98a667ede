"""Arithmetic with an argument that differs between parameter groups."""

from __future__ import annotations

import operator
from collections.abc import Callable
from typing import Any

import torch
from torch import Tensor

from .layout import isCompressed
from .param_groups import PerLayer


def layerwise(operation: Callable[[Any, Any], Any], isReflected: bool = False) -> Callable[[Any, Any], Any]:
    return lambda self, other: self.combine((lambda a, b: operation(b, a)) if isReflected else operation, other)


class PerLayerNumber(PerLayer):
    """Arithmetic with a vector uses the value of each layer."""

    def combine(self, operation: Callable[[Any, Any], Any], other: Any) -> Any:
        worker = self.worker
        if worker.layer is None and not (isinstance(other, Tensor) and other.dim()):
            others = other.values if isinstance(other, PerLayer) else [other] * len(self.values)
            otherFallback = other.fallback if isinstance(other, PerLayer) else other
            hasFallback = self.fallback is not None and otherFallback is not None
            fallback = operation(self.fallback, otherFallback) if hasFallback else None
            return self.of(self.name, list(map(operation, self.values, others)), worker, fallback)
        if worker.layer is None and other.shape[-2:] == worker.x.shape and not isCompressed(other):
            parts = other.split([layer.rows * layer.columns for layer in worker.layers], dim=-2)
            return torch.cat(list(map(operation, self.values, parts)), dim=-2)
        return operation(self.current(), other)

    def __bool__(self) -> bool:
        return all(self.values) or bool(self.current())

    def __float__(self) -> float:
        return float(self.current())

    # A count, such as a period or the length of a loop, is one number for the whole model.
    def __index__(self) -> int:
        return int(self.current())

    def __mod__(self, other: Any) -> Any:
        return self.current() % other

    def __rmod__(self, other: Any) -> Any:
        return other % self.current()

    def __abs__(self) -> Any:
        return self.combine(lambda value, _: abs(value), 0)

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
