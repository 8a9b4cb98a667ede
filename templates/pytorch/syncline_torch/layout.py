"""The layers of a flat vector, and small helpers for tensors."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, NamedTuple

import torch
from torch import Tensor


class Layer(NamedTuple):
    """A parameter of the model, as a matrix within the flat vector."""

    offset: int
    rows: int
    columns: int

    def of(self, v: Tensor) -> Tensor:
        return v.view(-1)[self.offset : self.offset + self.rows * self.columns].view(self.rows, self.columns)


def sizeOf(layers: Sequence[Layer]) -> int:
    return layers[-1].offset + layers[-1].rows * layers[-1].columns


def mapTensors(value: Any, change: Callable[[Tensor], Tensor]) -> Any:
    if isinstance(value, (list, tuple)):
        return [mapTensors(item, change) for item in value]
    if isinstance(value, dict):
        return {key: mapTensors(item, change) for key, item in value.items()}
    return change(value) if isinstance(value, Tensor) else value


def isCompressed(value: Any) -> bool:
    """Whether it is a `Compressed` vector, a class that only some exports have."""
    return hasattr(value, "parts")


def upload(values: Any, dtype: torch.dtype, device: torch.device) -> Tensor:
    """Copies numbers to a device without waiting for it. On MPS, such a copy could outlive its source."""
    return torch.tensor(values, dtype=dtype, device="cpu").to(device, non_blocking=device.type != "mps")


def padded(v: Tensor, size: int) -> Tensor:
    return torch.cat([v, v.new_zeros(size - len(v), 1)])


@contextlib.contextmanager
def unchanged(tensors: Iterable[Tensor]) -> Iterator[None]:
    """Restores the values of tensors at the end of the block."""
    saved = [(tensor, tensor.clone()) for tensor in tensors]
    yield
    for tensor, before in saved:
        tensor.data.copy_(before)


def require(condition: Any, message: str) -> None:
    if not condition:
        raise ValueError(message)
