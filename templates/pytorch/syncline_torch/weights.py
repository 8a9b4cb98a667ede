"""The trained parameters as one flat vector, in at least float32."""

from __future__ import annotations

import functools

import torch
from torch import Tensor

from .layout import Layer, require, sizeOf


class Weights:
    """A parameter uses the memory of `x` if it can. For another dtype or memory format, `x` is its master copy."""

    def __init__(self, params: list[Tensor]) -> None:
        require(params, "the optimizer needs a parameter that requires a gradient")
        require(len({p.device for p in params}) == 1, "move all trainable parameters of a rank to one device")
        require(all(p.is_floating_point() for p in params), "store complex parameters with `torch.view_as_real`")
        self.params = params
        self.layers: list[Layer] = []
        for p in params:
            rows = len(p) if p.dim() else 1
            self.layers.append(Layer(sizeOf(self.layers) if self.layers else 0, rows, p.numel() // rows))
        self._dtypes = [p.dtype for p in params]
        dtype = functools.reduce(torch.promote_types, self._dtypes, torch.float32)
        self.x = params[0].new_empty((sizeOf(self.layers), 1), dtype=dtype)
        self._views = [view.copy_(p.detach()) for p, view in zip(params, self.split(self.x))]
        self.read()

    def split(self, v: Tensor) -> list[Tensor]:
        """Views of a flat vector with the shapes of the parameters."""
        return list(torch._utils._unflatten_dense_tensors(v.view(-1), self.params))

    def withoutGradient(self) -> frozenset[int]:
        return self.frozen.union(index for index, p in enumerate(self.params) if p.grad is None)

    def noteUnfrozen(self) -> None:
        """A layer that the forward pass has unfrozen is trained in the same step."""
        trained = {i for i in self.frozen if self.params[i].requires_grad and self.params[i].grad is not None}
        self.frozen: frozenset[int] = self.frozen - trained

    def copyGradients(self, into: Tensor, start: int = 0) -> Tensor:
        """Fills a vector with the range of the flat gradient that begins at `start`."""
        flat = into.view(-1)
        for p, (offset, _, _) in zip(self.params, self.layers):
            first, last = max(offset, start), min(offset + p.numel(), start + len(flat))
            if first < last and (p.grad is None or not p.requires_grad):
                flat[first - start : last - start] = 0
            elif first < last:
                flat[first - start : last - start] = p.grad.to_dense().reshape(-1)[first - offset : last - offset]
        return into

    def read(self) -> None:
        """Takes over changes of the parameters, such as loaded weights."""
        self.frozen = frozenset(index for index, p in enumerate(self.params) if not p.requires_grad)
        self._copied: list[tuple[Tensor, Tensor]] = []
        for p, view, dtype in zip(self.params, self._views, self._dtypes):
            if p.dtype != dtype or p.device != view.device:
                raise RuntimeError("the model has changed its dtype or device; create the optimizer after `model.to()`")
            if p.data_ptr() == view.data_ptr():
                continue
            value = p.detach()
            view.copy_(value if dtype == view.dtype else torch.where(view.to(dtype) == value, view, value))
            if dtype == view.dtype and p.is_contiguous() and p.device.type != "mps":  # MPS cannot slice a storage
                # Each parameter has a storage object of its own, because safetensors refuses to save shared ones.
                start = view.storage_offset() * view.itemsize
                storage = view.untyped_storage()[start : start + view.nbytes]
                p.data = view.new_empty(0).set_(storage, 0, p.shape, p.stride())
            else:
                self._copied.append((p, view))

    def write(self) -> None:
        """Updates the parameters that have a master copy."""
        for p, view in self._copied:
            p.data.copy_(view)
