"""QSGD (Alistarh and others, 2017): random rounding to a few levels."""

from __future__ import annotations

from collections.abc import Sequence

import torch
from torch import Tensor

from .compressed import Compressor
from .layout import Layer, sizeOf
from .packing import Reader, bytesOf, packBits
from .state import State
from .streams import Stream


class Qsgd(Compressor):
    def __init__(self, levels: int) -> None:
        self.levels, self.width = levels, 1 + int(levels).bit_length()

    def encode(self, state: State, v: Tensor) -> list[Tensor]:
        length, levels = torch.linalg.vector_norm(v), torch.zeros_like(v)
        if length > 0:
            levels = self.levels * v.abs() / length + Stream.of(state).uniforms(v.shape, v)
        return [torch.cat([bytesOf(length), packBits(2 * levels.int().clamp(max=self.levels) + (v < 0), self.width)])]

    def decode(self, payload: list[Tensor], layers: Sequence[Layer], like: Tensor) -> Tensor:
        reader = Reader(payload[0])
        length, codes = reader.take(1, like.dtype), reader.takeBits(sizeOf(layers), self.width).int()
        return length * ((codes >> 1) * (1 - 2 * (codes & 1))) / self.levels
