"""PowerSGD (Vogels and others, 2019)."""

from __future__ import annotations

from collections.abc import Callable, Sequence

import torch
from torch import Tensor

from .compressed import Compressor
from .layout import Layer, sizeOf
from .linalg import orthonormal
from .packing import Reader, bytesOf
from .state import State
from .streams import Stream
from .worker import Worker


class PowerSgd(Compressor):
    """Sends two thin factors of each matrix, and the layers for which that saves nothing as they are."""

    def __init__(self, rank: int) -> None:
        self.rank = int(rank)

    def _isLow(self, layer: Layer) -> bool:
        return self.rank * (layer.rows + layer.columns) < layer.rows * layer.columns

    def _factors(self, state: State, v: Tensor, combine: Callable[[list[Tensor]], list[Tensor]]) -> list[Tensor]:
        low, stream = [layer for layer in state.layers if self._isLow(layer)], Stream.of(state)
        starts = [q for q in vars(state).get("q", []) if q.size(1) == self.rank]  # another rank starts anew
        starts += [stream.normals((layer.columns, self.rank), v) for layer in low[len(starts) :]]
        if starts:  # a column of zeros would stay zero
            for index, column in torch.stack([(q == 0).all(0) for q in starts]).cpu().nonzero().tolist():
                starts[index][:, column] = stream.normals((len(starts[index]),), v)
        whole = [layer.of(v) for layer in state.layers if not self._isLow(layer)]
        first = combine([layer.of(v) @ q for layer, q in zip(low, starts)] + whole)
        ps = [orthonormal(p, passes=2) for p in first[: len(low)]]
        qs = state.q = combine([layer.of(v).mT @ p for layer, p in zip(low, ps)]) if low else []
        factors, others = iter(zip(ps, qs)), iter(first[len(low) :])
        data = [one for layer in state.layers for one in (next(factors) if self._isLow(layer) else [next(others)])]
        return [torch.cat([bytesOf(one) for one in data])]

    def encode(self, state: State, v: Tensor) -> list[Tensor]:
        return self._factors(state, v, lambda own: own)

    def decode(self, payload: list[Tensor], layers: Sequence[Layer], like: Tensor) -> Tensor:
        reader, v = Reader(payload[0]), like.new_empty(sizeOf(layers))
        for layer in layers:
            if self._isLow(layer):
                p, q = (reader.take(side * self.rank, like.dtype).view(side, -1) for side in layer[1:])
                torch.mm(p, q.mT, out=layer.of(v))
            else:
                layer.of(v).view(-1).copy_(reader.take(layer.rows * layer.columns, like.dtype))
        return v

    def averager(self, worker: Worker) -> Callable[[State, Tensor], Tensor] | None:
        def allReduce(own: list[Tensor]) -> list[Tensor]:
            flat = torch.cat([one.flatten() for one in own])
            worker.ranks.allReduce(flat)
            means = flat.div_(worker.count).split([one.numel() for one in own])
            return [mean.view(one.shape) for mean, one in zip(means, own)]

        return lambda state, v: self.decode(self._factors(state, v, allReduce), state.layers, v)
