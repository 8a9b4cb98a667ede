"""Notices what the training loop does to the gradients between `backward()` and `step()`. It sends nothing."""

from __future__ import annotations

import functools
import weakref
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

import torch
from torch import Tensor, nn


class Clip(NamedTuple):
    """A call of `clip_grad_norm_`, with the norms of this rank's gradient before and after it."""

    params: list[Tensor]
    maxNorm: float
    normType: float
    before: Tensor
    after: Tensor

    def factor(self, norm: Tensor) -> Tensor:
        return (self.maxNorm / (norm + 1e-6)).clamp(max=1)


def gradientNorm(params: Iterable[Tensor], normType: float) -> Tensor:
    return nn.utils.get_total_norm([p.grad for p in params if p.grad is not None], normType)


class GradientEdits:
    def __init__(self) -> None:
        self._params: set[Tensor] = set()
        self.clear()
        clipWatchers().add(self)

    def clear(self) -> None:
        self.clips: list[Clip] = []
        self.isAccumulatedAfterClip = False
        self._wasChanged = False
        self._stamps: dict[Tensor, tuple[int, int]] = {}

    def watch(self, params: Iterable[Tensor]) -> None:
        hook = functools.partial(GradientEdits._afterBackward, weakref.proxy(self))
        for p in params:
            if p not in self._params and p.is_floating_point():
                self._params.add(p)
                isTrained = p.requires_grad
                handle = p.requires_grad_(True).register_post_accumulate_grad_hook(hook)
                p.requires_grad_(isTrained)
                weakref.finalize(self, handle.remove)

    def _afterBackward(self, p: Tensor) -> None:
        if self.clips:
            self.isAccumulatedAfterClip = True
            self.clips = []
        if p.grad is not None:
            self._stamps[p] = (id(p.grad), p.grad._version)

    def hasOtherChanges(self) -> bool:
        """Apart from `clips`. Changes through `.data` go unnoticed."""
        stamps = self._stamps.items()
        return self._wasChanged or any(p.grad is not None and (id(p.grad), p.grad._version) != s for p, s in stamps)

    def beforeClip(self) -> None:
        self._wasChanged = self.hasOtherChanges()

    def afterClip(self, params: Sequence[Tensor], maxNorm: float, normType: float, before: Tensor) -> None:
        if not self._params.isdisjoint(params):
            self._stamps.update({p: (id(p.grad), p.grad._version) for p in params if p.grad is not None})
            if maxNorm < torch.inf:  # otherwise the loop only reads the norm
                self.clips.append(Clip(list(params), maxNorm, normType, before, gradientNorm(params, normType)))


@functools.cache
def clipWatchers() -> weakref.WeakSet[GradientEdits]:
    """The first call wraps the two halves of `clip_grad_norm_`, so that it does not matter how a loop imports it."""
    watchers: weakref.WeakSet[GradientEdits] = weakref.WeakSet()
    module = nn.utils.clip_grad
    if not hasattr(module, "_clip_grads_with_norm_"):  # before PyTorch 2.6, it counts as any other change
        return watchers
    measure, scale = module._get_total_norm, module._clip_grads_with_norm_

    @torch._disable_dynamo
    def measureAndTag(tensors: Any, norm_type: float = 2.0, *args: Any, **options: Any) -> Tensor:
        norm = measure(tensors, norm_type, *args, **options)
        norm._syncline_norm_type = float(norm_type)
        return norm

    @torch._disable_dynamo
    def scaleAndRecord(parameters: Any, max_norm: float, total_norm: Tensor, *args: Any, **options: Any) -> None:
        for watcher in watchers:
            watcher.beforeClip()
        scale(parameters, max_norm, total_norm, *args, **options)
        for watcher in watchers if hasattr(total_norm, "_syncline_norm_type") else ():
            watcher.afterClip(parameters, float(max_norm), total_norm._syncline_norm_type, total_norm.clone())

    module._get_total_norm, module._clip_grads_with_norm_ = measureAndTag, scaleAndRecord
    return watchers
