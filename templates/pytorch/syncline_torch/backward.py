"""Averages gradients at the end of `backward()`, as DDP does, so that clipping and `GradScaler` see the mean."""

from __future__ import annotations

import weakref
from collections.abc import Iterable
from typing import TYPE_CHECKING

import torch
from torch import Tensor

if TYPE_CHECKING:
    from .optimizer import MethodOptimizer


class BackwardHook:
    """Only for methods that use nothing but the mean gradient."""

    isSynclineHook = True

    def __init__(self, optimizer: MethodOptimizer) -> None:
        self._optimizer = weakref.ref(optimizer)
        self._isDue = False
        self._backwardPass = -1
        self.isPaused = False

    def replacesDdp(self) -> bool:
        optimizer = self._optimizer()
        return optimizer is not None and not optimizer.ddp.isActive and not self.isPaused

    def attach(self, params: Iterable[Tensor]) -> None:
        """Replaces the hooks of earlier optimizers, which each rank may free at a different time."""
        for p in params:
            hooks = p._post_accumulate_grad_hooks or {}
            if self in hooks.values() or not p.is_floating_point():
                continue
            for key in [key for key, hook in hooks.items() if hasattr(hook, "isSynclineHook")]:
                del hooks[key]
            optimizer = self._optimizer()
            if optimizer and optimizer.worker.isSynchronous:
                isTrained = p.requires_grad
                p.requires_grad_(True).register_post_accumulate_grad_hook(self)
                p.requires_grad_(isTrained)

    def __call__(self, p: Tensor) -> None:
        optimizer = self._optimizer()
        if optimizer is None or p.grad is None:
            return
        optimizer.worker.gradients.areAveraged = False
        if self._backwardPass != torch._C._current_graph_task_id():
            self._backwardPass = torch._C._current_graph_task_id()
            optimizer.worker.gradients.renewIfKept()
        if not optimizer.ddp.isActive:
            optimizer.worker.gradients.adopt(p)
        self._isDue = not self.isPaused and not optimizer.ddp.isPaused
        if self._isDue:
            self._schedule()

    def _schedule(self, *_: object) -> None:
        """Queues twice, in order to run after the callback in which DDP finishes its all-reduce."""
        queue = torch.autograd.Variable._execution_engine.queue_callback
        queue(lambda: queue(self._finish))

    def _finish(self) -> None:
        optimizer = self._optimizer()
        if optimizer is None or not self._isDue:
            return
        # Reentrant activation checkpointing nests backward passes. Only the outermost one averages.
        outer = torch._C._current_autograd_node()
        following = [node for node, _ in outer.next_functions if node] if outer else []
        if following:

            def resume(_: object) -> None:
                handle.remove()
                self._schedule()

            handle = following[0].register_prehook(resume)
            return
        self._isDue = False
        worker = optimizer.worker
        if worker.count > 1 and not optimizer.ddp.averagesAll:
            with torch.no_grad():
                worker.include(optimizer.parameters())
                worker.gradients.collect(worker.gradients.buffer)
                if optimizer.ddp.isActive:
                    worker.gradients.average(worker.state.step)
                else:
                    worker.gradients.checkedAverage(worker.state.step)
                worker.gradients.writeBack()
        worker.gradients.areAveraged = True
        optimizer.ddp.averagesAll = False
