"""The collectives of `torch.distributed`. Ranks are numbered within the optimizer's process group."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Callable
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor

from .layout import require


class Ranks:
    def __init__(self, group: dist.ProcessGroup | None, device: torch.device) -> None:
        self.group = group
        self.device = device
        self.node: dist.ProcessGroup | None = None  # the ranks that DDP joins with this one to a single worker
        self.rank = 0
        self.globalRanks = [0]
        self.timer: Callable[[], Any] = contextlib.nullcontext  # a context manager around each wait for messages
        self._pending: dict[int, Any] = {}
        if dist.is_available() and dist.is_initialized():
            self.rank = dist.get_rank(group)
            require(self.rank >= 0, "this rank is not in `process_group`; pass each rank a group that contains it")
            self.globalRanks = dist.get_process_group_ranks(group or dist.group.WORLD)
        elif int(os.environ.get("WORLD_SIZE", "1")) > 1:
            raise RuntimeError("call `torch.distributed.init_process_group()` before creating the optimizer")
        self.count = len(self.globalRanks)

    def allReduce(self, v: Tensor, wait: bool = True, op: str = "SUM") -> None:
        """Reduces in place. Without `wait`, the result is valid after `finish`."""
        if self.count > 1 and wait:
            with self.timer():
                dist.all_reduce(v, getattr(dist.ReduceOp, op), self.group)
        elif self.count > 1:
            self._pending[id(v)] = dist.all_reduce(v, getattr(dist.ReduceOp, op), self.group, async_op=True)

    def allGather(self, v: Tensor) -> list[Tensor]:
        if self.count == 1:
            return [v.new_empty(v.shape).copy_(v)]
        received = [v.new_empty(v.shape) for _ in range(self.count)]
        with self.timer():
            dist.all_gather([one.view(-1) for one in received], v.contiguous().view(-1), group=self.group)
        return received

    def finish(self, v: Tensor | None = None) -> None:
        """Waits for the all-reduce of a tensor, or for all of them."""
        for key in [key for key in self._pending if v is None or key == id(v)]:
            with self.timer():
                self._pending.pop(key).wait()

    def meanInNode(self, v: Tensor) -> Tensor:
        if self.node is None:
            return v
        share = v / dist.get_world_size(self.node)
        dist.all_reduce(share, group=self.node)
        return share

    def broadcast(self, tensor: Tensor) -> None:
        """From the first rank. It sends contiguous bytes, because NCCL refuses strided tensors and some dtypes."""
        if self.count == 1 or tensor.numel() == 0:
            return
        stored = tensor.detach()[tuple(slice(None if stride else 1) for stride in tensor.stride())]
        sent = stored.new_empty(stored.shape, device=self.device).copy_(stored)
        dist.broadcast(sent.view(-1).view(torch.uint8), self.globalRanks[0], group=self.group)
        stored.copy_(sent)

    def allGatherObjects(self, own: Any) -> list[Any]:
        gathered = [own] * self.count
        dist.all_gather_object(gathered, own, self.group)
        return gathered

    def gatherObjects(self, own: Any, to: int) -> list[Any]:
        """Returns an empty list on all ranks but `to`."""
        gathered = [own] * self.count if self.rank == to else None
        if self.count > 1:
            dist.gather_object(own, gathered, self.globalRanks[to], self.group)
        return gathered or []
