"""The compressor that sends a random subset of the values."""

from __future__ import annotations

import struct
from collections.abc import Sequence

import torch
from torch import Tensor

from .layout import Layer, sizeOf, upload
from .packing import Reader, bytesOf
from .sparsifiers import Sparsifier
from .state import State
from .streams import Stream


class RandomK(Sparsifier):
    """Sends the values, and the 16 bytes of generator state from which the receivers draw the same indices."""

    def __init__(self, share: float = 1, scale: str = "", count: int = 0) -> None:
        super().__init__(share, count)
        self.scale = scale

    def encode(self, state: State, v: Tensor) -> list[Tensor]:
        stream = Stream.of(state)
        start = upload(list(struct.pack(">2Q", *stream.words)), torch.uint8, v.device)
        return [torch.cat([start, bytesOf(v[stream.subset(len(v), self.kept(len(v)), v.device)])])]

    def decode(self, payload: list[Tensor], layers: Sequence[Layer], like: Tensor) -> Tensor:
        reader, v = Reader(payload[0]), like.new_zeros(sizeOf(layers))
        stream = Stream(list(struct.unpack(">2Q", bytes(reader.take(16, torch.uint8).tolist()))))
        count = self.kept(len(v))
        factor = len(v) / count if self.scale == "unbiased" else 1
        v[stream.subset(len(v), count, v.device)] = factor * reader.take(count, like.dtype)
        return v
