"""Notices what the training loop does to the gradients between `backward()` and `step()`. It sends nothing."""

from __future__ import annotations

import functools
import weakref
from collections.abc import Iterable
from typing import Any

import torch
from torch import Tensor, nn


class Clip:
    """A call of `clip_grad_norm_`. The optimizers of its parameters share this record."""

    def __init__(self, params: list[Tensor], maxNorm: float, normType: float, ownNorm: Tensor) -> None:
        self.params = params
        self.maxNorm = maxNorm
        self.normType = normType
        self.ownFactor = self.factor(ownNorm)  # what it has multiplied this rank's gradient with
        self.meanFactor: Tensor | None = None  # the same for the mean, once an optimizer has computed it
        self.normsAfter: dict[GradientEdits, Tensor] = {}  # of each optimizer's part

    def factor(self, norm: Tensor) -> Tensor:
        return (self.maxNorm / (norm + 1e-6)).clamp(max=1)


class GradientEdits:
    def __init__(self, ranks: list[int]) -> None:
        self.ranks = ranks
        self.params: set[Tensor] = set()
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
            if p not in self.params and p.is_floating_point():
                self.params.add(p)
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

    def afterClip(self, clip: Clip) -> None:
        if not self.params.isdisjoint(clip.params):
            self._stamps.update({p: (id(p.grad), p.grad._version) for p in clip.params if p.grad is not None})
            if clip.maxNorm < torch.inf:  # otherwise the loop only reads the norm
                self.clips.append(clip)
                clip.normsAfter[self] = self.normOfPart(clip)

    def sharing(self, clip: Clip) -> tuple[list[GradientEdits], list[Tensor]]:
        """The other optimizers on the same ranks and their parameters, while the norm of the mean is unknown."""
        others = [p for p in clip.params if p not in self.params and p.requires_grad and clip.meanFactor is None]
        partners = [one for one in clip.normsAfter if one.ranks == self.ranks and not one.params.isdisjoint(others)]
        return partners, [p for p in others if any(p in one.params for one in partners)]

    def normOfPart(self, clip: Clip) -> Tensor:
        gradients = [p.grad for p in clip.params if p in self.params and p.grad is not None]
        return nn.utils.get_total_norm(gradients, clip.normType)


def clipWatchers() -> weakref.WeakSet[GradientEdits]:
    """The first call wraps the two halves of `clip_grad_norm_`, so that it does not matter how a loop imports it."""
    module = nn.utils.clip_grad
    if hasattr(module, "_syncline_watchers"):  # all exported files share them, because one call can clip for several
        return module._syncline_watchers
    watchers: weakref.WeakSet[GradientEdits] = weakref.WeakSet()
    module._syncline_watchers = watchers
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
        if hasattr(total_norm, "_syncline_norm_type"):
            clip = Clip(list(parameters), float(max_norm), total_norm._syncline_norm_type, total_norm)
            for watcher in watchers:
                watcher.afterClip(clip)

    module._get_total_norm, module._clip_grads_with_norm_ = measureAndTag, scaleAndRecord
    return watchers
