"""Runs `for each layer`."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from torch import Tensor

from .layout import isCompressed, sizeOf
from .state import State


class LayeredState(State):
    def eachLayer(self, *key: object) -> Iterator[State]:
        isWhole = self._isWhole()
        outer = self.worker.layer
        for index, layer in enumerate(self.layers):
            if isWhole and index in self._skipped:
                continue
            site = self.at(*key, index)
            site.index = index
            site.shape = (layer.rows, layer.columns)
            self.worker.layer = index if isWhole else outer
            yield site
        self.worker.layer = outer

    def view(self, v: Any) -> Any:
        """The current layer's part of a model-sized vector, as a matrix that shares its memory."""
        if isinstance(v, list):
            return [self.view(item) for item in v]
        if v.shape[-2:] != (sizeOf(self.layers), 1):
            return v
        offset, rows, columns = self.layers[self.index]
        return v[..., offset : offset + rows * columns, 0].unflatten(-1, (rows, columns))

    def store(self, whole: Tensor, value: Tensor) -> Tensor:
        """Writes the current layer's part of `whole`, and keeps its compressed form for sending."""
        part = self.view(whole)
        part.copy_(value)
        if part is whole:
            return self.worker.withParts(whole, value.parts) if isCompressed(value) else whole.as_subclass(Tensor)
        offset = self.layers[self.index].offset
        kept = [one for one in getattr(whole, "parts", []) if one.offset + sizeOf(one.layers) <= offset]
        added = [one._replace(offset=offset) for one in getattr(value, "parts", [])]
        if isCompressed(value) or (self.index > 0 and isCompressed(whole)):
            return self.worker.withParts(whole, kept + added)
        return whole.as_subclass(Tensor)
