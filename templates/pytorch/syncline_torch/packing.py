"""Writes and reads the bytes of compressed messages."""

from __future__ import annotations

import functools

import torch
from torch import Tensor


def packBits(values: Tensor, width: int) -> Tensor:
    """Non-negative integers as bytes, with `width` bits each."""
    count = values.numel()
    bits = values.new_zeros(-(-count * width // 8) * 8, dtype=torch.uint8)
    for k in range(width):
        bits[k * count : (k + 1) * count] = (values.flatten() >> k) & 1
    rows = bits.view(8, len(bits) // 8)
    return functools.reduce(torch.bitwise_or, (rows[k] << k for k in range(8)))


def bytesOf(values: Tensor) -> Tensor:
    return values.flatten().contiguous().view(torch.uint8)


class Reader:
    """Reads what `bytesOf` and `packBits` have written."""

    def __init__(self, data: Tensor) -> None:
        self.data = data

    def take(self, count: int, dtype: torch.dtype) -> Tensor:
        size = count * dtype.itemsize
        taken, self.data = self.data[:size], self.data[size:]
        return taken.clone().view(dtype)

    def takeBits(self, count: int, width: int) -> Tensor:
        packed = self.take(-(-count * width // 8), torch.uint8)
        bits = torch.cat([(packed >> k) & 1 for k in range(8)])
        values = bits.new_zeros(count, dtype=torch.uint8 if width <= 8 else torch.int64)
        for k in range(width):
            values |= bits[k * count : (k + 1) * count].to(values.dtype) << k
        return values
