"""Arithmetic as in the simulation, which follows IEEE 754: it gives infinity or NaN where Python would raise.

The functions also take tensors, so that the host need not wait for a number such as a norm.
"""

from __future__ import annotations

import functools
import math
import operator
from collections.abc import Callable, Sequence
from typing import Any

import torch
from torch import Tensor

from .layout import mapTensors


def ieee(ofNumbers: Callable[..., Any], ofTensors: Callable[..., Tensor]) -> Callable[..., Any]:
    def apply(*args: Any) -> Any:
        if any(isinstance(arg, Tensor) for arg in args):
            return ofTensors(*args)
        try:
            return ofNumbers(*args)
        except (ArithmeticError, ValueError):
            return ofTensors(*(torch.tensor(float(arg), dtype=torch.float64, device="cpu") for arg in args)).item()

    return apply


divide = ieee(operator.truediv, operator.truediv)
sqrt = ieee(math.sqrt, torch.sqrt)
exp = ieee(math.exp, torch.exp)
log = ieee(math.log, torch.log)
log2 = ieee(math.log2, torch.log2)
sin = ieee(math.sin, torch.sin)
cos = ieee(math.cos, torch.cos)
tanh = ieee(math.tanh, torch.tanh)
floor = ieee(lambda a: math.copysign(math.floor(a), a), torch.floor)
ceil = ieee(lambda a: math.copysign(math.ceil(a), a), torch.ceil)
plainPower = ieee(math.pow, operator.pow)


def power(base: Any, exponent: Any) -> Any:
    """Unlike in C, 1 and -1 to an infinite or undefined power are NaN."""
    if hasattr(base, "combine"):  # a `PerLayerNumber`, a class that only some exports have
        return base.combine(power, exponent)
    if isinstance(base, Tensor) and isinstance(exponent, float) and abs(exponent) == 0.5:
        base = base.masked_fill(base == -math.inf, math.inf)  # PyTorch would take its square root, which is NaN
    result = plainPower(base, exponent)
    if isinstance(exponent, Tensor):
        return result.masked_fill((abs(base) == 1) & ~exponent.isfinite(), math.nan)
    if math.isfinite(exponent):
        return result
    if isinstance(base, Tensor):
        return result.masked_fill(base.abs() == 1, math.nan)
    return math.nan if abs(base) == 1 else result


def modulo(a: Any, b: Any) -> Any:
    if isinstance(a, int) and isinstance(b, int) and b != 0:
        return a % b
    return a - b * floor(divide(a, b))


def rounded(a: Any) -> Any:
    """Halves are rounded up; Python and PyTorch round them to even."""
    low = floor(a)
    return (torch.copysign if isinstance(a, Tensor) else math.copysign)(low + (a - low >= 0.5), a)


def sign(a: Any) -> Any:
    """Unlike `torch.sign`, it keeps NaN and the sign of zero."""
    if isinstance(a, Tensor):
        return a.abs().ceil_().clamp_(max=1).copysign_(a)
    return 1.0 if a > 0 else -1.0 if a < 0 else a


def extremeOf(values: Sequence[Any], choose: Callable[..., Any], bound: str) -> Any:
    """Elementwise, of tensors and numbers. It is NaN if one of them is."""
    operands = [value for value in values if isinstance(value, Tensor)]
    numbers = [value if isinstance(value, int) else float(value) for value in values if not isinstance(value, Tensor)]
    if any(map(math.isnan, numbers)):
        operands.append(math.nan)
    elif numbers:
        operands.append(choose(numbers, key=lambda number: (number, math.copysign(1, number))))
    return functools.reduce(lambda a, b: torch.clamp(a, **{bound: b}), operands)


def maximum(*values: Any) -> Any:
    return extremeOf(values, max, "min")


def minimum(*values: Any) -> Any:
    return extremeOf(values, min, "max")


def either(condition: Any, whenTrue: Any, whenFalse: Any) -> Any:
    """`whenTrue if condition else whenFalse`, without waiting for a condition that is on the device."""
    branches = [whenTrue, whenFalse]
    arePlain = all(type(one) in (Tensor, float, int) for one in branches)
    if isinstance(condition, Tensor) and arePlain and getattr(whenTrue, "shape", ()) == getattr(whenFalse, "shape", ()):
        tensors = [one if isinstance(one, Tensor) else condition.new_full((), one) for one in branches]
        return torch.where(condition != 0, *tensors)
    return mapTensors(whenTrue if condition else whenFalse, lambda chosen: chosen.clone())


def copyLists(value: Any) -> Any:
    """Copies nested lists. Unlike `copy.deepcopy`, it separates rows that are the same object."""
    return [copyLists(item) for item in value] if isinstance(value, (list, tuple)) else value


def span(start: Any, end: Any, by: Any = 1, inclusive: bool = False) -> list[Any]:
    """Like `range`, for any numbers."""
    steps = float((end - start) / by)
    whole = math.floor(steps + 1e-9)
    return [start + i * by for i in range(whole + (inclusive or whole < steps - 1e-9))]


def zipped(first: Sequence[Any], *others: Sequence[Any]) -> list[list[Any]]:
    """Like `zip`, as a list of lists. Raises `ValueError` for unequal lengths."""
    for other in others:
        if len(other) != len(first):
            raise ValueError(f"`zip` takes lists of equal length, found {len(first)} and {len(other)} items")
    return [[item, *(other[i] for other in others)] for i, item in enumerate(first)]
