"""Compressors that send some of the values."""

from __future__ import annotations

import functools
import math
from collections.abc import Iterator, Sequence

import torch
from torch import Tensor

from .arrays import countKept, topIndices
from .compressed import Compressor
from .layout import Layer, sizeOf, upload
from .packing import Reader, bytesOf, packBits
from .state import State


class Sparsifier(Compressor):
    def __init__(self, share: float, count: int) -> None:
        self.share = share
        self.count = int(count)

    def kept(self, size: int) -> int:
        return min(self.count, size) if self.count else countKept(self.share, size)


@functools.cache
def cosineBasis(length: int, dtype: torch.dtype, device: torch.device) -> Tensor:
    """The orthonormal DCT-II, with a frequency in each row."""
    rows = [
        [math.sqrt((2 if k else 1) / length) * math.cos(math.pi * (i + 0.5) * k / length) for i in range(length)]
        for k in range(length)
    ]
    return upload(rows, dtype, device)


class TopK(Sparsifier):
    """Sends the values, and indices of log2(chunk) bits. With `bits` below 32, a value is a sign and a level."""

    def __init__(
        self, share: float = 1, chunk: int = 0, bits: int = 32, domain: str = "coordinates", count: int = 0
    ) -> None:
        super().__init__(share, count)
        self.chunk = int(chunk)
        self.bits = int(bits)
        self.domain = domain

    def _blocks(self, layers: Sequence[Layer]) -> Iterator[tuple[list[Layer], int]]:
        """For each layer or the whole vector: its full chunks and its rest as matrices, and the bits per index."""
        for offset, rows, columns in layers if self.chunk else [Layer(0, sizeOf(layers), 1)]:
            size = rows * columns
            chunk = min(self.chunk or size, size)
            rest = size % chunk
            blocks = [Layer(offset, size // chunk, chunk), Layer(offset + size - rest, 1, rest)]
            yield blocks[: 2 if rest else 1], (chunk - 1).bit_length()

    def _isTransformed(self, block: Layer) -> bool:
        return self.domain == "frequencies" and block.columns == self.chunk

    def _select(self, block: Layer, v: Tensor) -> tuple[Tensor, Tensor]:
        rows = block.of(v)
        if self._isTransformed(block):
            rows = rows @ cosineBasis(self.chunk, v.dtype, v.device).mT
        places = topIndices(rows, self.kept(block.columns))
        return places.flatten(), rows.gather(1, places).flatten()

    def encode(self, state: State, v: Tensor) -> list[Tensor]:
        data = []
        isZero = []
        for blocks, width in self._blocks(state.layers):
            places, values = map(torch.cat, zip(*(self._select(block, v) for block in blocks)))
            data.append(packBits(places, width))
            data += [bytesOf(values)] if self.bits == 32 else self._quantize(values)
            isZero.append(values == 0)
        if self.bits == 32:
            return [torch.cat(data)]
        zeros = packBits(torch.cat(isZero).byte(), 1)  # no level stands for zero
        hasZeros = bool(zeros.any())
        return [torch.cat([*data, zeros.new_full((1,), 128 * hasZeros)]), zeros if hasZeros else zeros[:0]]

    def _quantize(self, values: Tensor) -> list[Tensor]:
        """Each magnitude becomes the mean of its range."""
        count, sizes = 2 ** (self.bits - 1), values.abs()
        spread = (sizes.max() - sizes.min()).clamp(min=torch.finfo(values.dtype).tiny)
        levels = (count * (sizes - sizes.min()) / spread).floor().long().clamp(0, count - 1)
        # Partial sums of 4096 values, because a running sum of millions is inaccurate in float32.
        slots = torch.arange(len(values), device=values.device) // 4096 * count + levels
        sums = sizes.new_zeros((len(values) // 4096 + 1) * count).index_add_(0, slots, sizes).view(-1, count).sum(0)
        means = sums / levels.new_zeros(count).index_add_(0, levels, torch.ones_like(levels)).clamp(min=1)
        return [bytesOf(means), packBits(2 * levels + (values < 0), self.bits)]

    def decode(self, payload: list[Tensor], layers: Sequence[Layer], like: Tensor) -> Tensor:
        reader, v, done = Reader(payload[0]), like.new_zeros(sizeOf(layers)), 0
        isZero = Reader(payload[1]).takeBits(8 * len(payload[1]), 1).bool() if self.bits < 32 else None
        for blocks, width in self._blocks(layers):
            counts = [block.rows * self.kept(block.columns) for block in blocks]
            places = reader.takeBits(sum(counts), width).long()
            if self.bits == 32:
                values = reader.take(sum(counts), like.dtype)
            else:
                means = reader.take(2 ** (self.bits - 1), like.dtype)
                codes = reader.takeBits(sum(counts), self.bits).long()
                values = means[codes >> 1] * (1 - 2 * (codes & 1))
            if isZero is not None and len(isZero) > 0:
                values.masked_fill_(isZero[done : done + len(values)], 0)
            done += len(values)
            for block, at, kept in zip(blocks, places.split(counts), values.split(counts)):
                block.of(v).scatter_(1, at.view(block.rows, -1), kept.view(block.rows, -1))
                if self._isTransformed(block):
                    block.of(v).copy_(block.of(v) @ cosineBasis(self.chunk, v.dtype, v.device))
        return v
