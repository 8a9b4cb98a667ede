"""Compressed vectors, which carry their encoded form, and the interface of compressors."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

import torch
from torch import Tensor

from .layout import Layer, sizeOf
from .routes import Route

if TYPE_CHECKING:
    from .state import State
    from .worker import Worker


class Part(NamedTuple):
    """An encoded range of a vector. Its receivers multiply the decoded values by `factor`."""

    offset: int
    layers: Sequence[Layer]
    compressor: Compressor
    payload: list[Tensor]
    factor: Any = None


class Compressed(Tensor):
    """A vector as its receivers decode it. It is sent as its encoded `parts`, also after scaling by a number."""

    __torch_function__ = torch._C._disabled_torch_function_impl  # type: ignore[assignment]
    parts: list[Part]

    @staticmethod
    def of(v: Tensor, parts: list[Part]) -> Compressed:
        result = v.as_subclass(Compressed)
        result.parts = parts
        return result

    def _scaled(self, result: Tensor, by: Any, power: int = 1) -> Tensor:
        if isinstance(by, Tensor) and by.dim() > 0:
            return result
        factor = (by if isinstance(by, Tensor) else self.new_full((), by)) ** power
        parts = [one._replace(factor=factor if one.factor is None else factor * one.factor) for one in self.parts]
        return Compressed.of(result, parts)

    def __mul__(self, other: Any) -> Tensor:
        if not isinstance(other, (Tensor, int, float)):
            return NotImplemented
        return self._scaled(torch.mul(self, other), other)

    def __rmul__(self, other: Any) -> Tensor:
        return self * other

    def __truediv__(self, other: Any) -> Tensor:
        if not isinstance(other, (Tensor, int, float)):
            return NotImplemented
        return self._scaled(torch.div(self, other), other, -1)

    def __neg__(self) -> Tensor:
        return self * -1

    def clone(self, **options: Any) -> Tensor:
        return Compressed.of(torch.clone(self, **options), self.parts)


class Compressor:
    """`encode` turns a flat vector into bytes, and `decode` turns them into what the receivers see."""

    sumType: torch.dtype | None = None  # set if an all-reduce can sum the messages in this type

    def __eq__(self, other: object) -> bool:
        return type(self) is type(other) and vars(self) == vars(other)

    def __call__(self, state: State, v: Tensor) -> Compressed:
        state._enter(v)
        state._purpose = state._purpose or "compressor"
        decoded, parts = self._compress(state, v.as_subclass(Tensor).reshape(-1))
        return Compressed.of(decoded.reshape(v.shape), parts)

    def _compress(self, state: State, v: Tensor) -> tuple[Tensor, list[Part]]:
        payload = self.encode(state, v)
        return self.decode(payload, state.layers, v), [Part(0, state.layers, self, payload)]

    def encode(self, state: State, v: Tensor) -> list[Tensor]:
        raise NotImplementedError

    def decode(self, payload: list[Tensor], layers: Sequence[Layer], like: Tensor) -> Tensor:
        raise NotImplementedError

    def transfer(self, payload: list[Tensor], route: Route) -> list[list[Tensor]]:
        """A payload can have a second message of any length, which the highest bit of the first one announces."""
        heads = route.send(payload[0])
        if len(payload) == 1:
            return [[head] for head in heads]
        tail = payload[1]
        announced = (torch.stack([head[-1] for head in heads]) >> 7).tolist()
        sizes = route.send(tail.new_full((min(len(tail), 1),), len(tail), dtype=torch.int32), announced)
        lengths = torch.stack([one.sum() for one in sizes]).tolist() if any(announced) else announced
        return [list(pair) for pair in zip(heads, route.send(tail, lengths))]

    def averager(self, worker: Worker) -> Callable[[State, Tensor], Tensor] | None:
        """For compressors that approximate the mean of all ranks together."""
        return None


def deliver(v: Tensor, route: Route, keepsParts: bool = False) -> list[Tensor]:
    """Like `route.send`, but the `parts` of a compressed vector are sent encoded.

    With `keepsParts`, the results are `Compressed` too, so that they can be sent on as they have arrived.
    """
    if not isinstance(v, Compressed):
        return route.send(v)
    if not v.parts:
        return [Compressed.of(one, []) if keepsParts else one for one in route.send(v)]
    flat = v.reshape(-1)
    pieces = []
    parts = []
    done = 0
    for offset, layers, compressor, payload, factor in v.parts:
        if offset > done:
            pieces.append(route.send(flat[done:offset]))
        payloads = compressor.transfer(payload, route)
        factors: list[Any] = [None] * len(payloads) if factor is None else route.send(factor)
        decoded = [compressor.decode(one, layers, flat) for one in payloads]
        # A decoded vector can share its memory with the payload.
        scale = torch.mul if keepsParts else Tensor.mul_
        pieces.append([one if by is None else scale(one, by) for one, by in zip(decoded, factors)])
        parts.append([Part(offset, layers, compressor, one, by) for one, by in zip(payloads, factors)])
        done = offset + sizeOf(layers)
    if done < len(flat):
        pieces.append(route.send(flat[done:]))
    vectors = [(torch.cat(own) if len(own) > 1 else own[0]).view(v.shape) for own in zip(*pieces)]
    return [Compressed.of(one, list(own)) for one, own in zip(vectors, zip(*parts))] if keepsParts else vectors
