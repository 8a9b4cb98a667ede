"""All calls of `torch.distributed`. Ranks are numbered within the optimizer's process group."""

from __future__ import annotations

import contextlib
import os
import struct
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import torch
import torch.distributed as dist
from torch import Tensor

from .layout import require, upload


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
        self.everyone = Route(self, range(self.count), range(self.count), isAllGather=True)

    def allReduce(self, v: Tensor, wait: bool = True) -> None:
        """Sums in place. Without `wait`, the sum is valid after `finish`."""
        if self.count > 1 and wait:
            with self.timer():
                dist.all_reduce(v, group=self.group)
        elif self.count > 1:
            self._pending[id(v)] = dist.all_reduce(v, group=self.group, async_op=True)

    def allReduceMax(self, v: Tensor) -> None:
        with self.timer():
            dist.all_reduce(v, op=dist.ReduceOp.MAX, group=self.group)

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

    def gatherNumbers(self, own: Any) -> list[float]:
        """The bits of a float64 are sent as an integer, because MPS has no float64."""
        bits = upload(struct.unpack("q", struct.pack("d", float(own))), torch.int64, self.device)
        return torch.cat(self.everyone.send(bits)).cpu().view(torch.float64).tolist()

    def gatherObjects(self, own: Any, to: int) -> list[Any]:
        """Returns an empty list on all ranks but `to`."""
        gathered = [own] * self.count if self.rank == to else None
        if self.count > 1:
            dist.gather_object(own, gathered, self.globalRanks[to], self.group)
        return gathered or []


class Route(NamedTuple):
    """Whom this rank sends to and receives from. Its own rank can be among both."""

    ranks: Ranks
    targets: Sequence[int]
    sources: Sequence[int]
    isAllGather: bool = False

    def send(self, data: Tensor, lengths: Sequence[int] | None = None) -> list[Tensor]:
        """Returns the tensor of each source. `lengths` are needed if they differ from the length of `data`."""
        ranks = self.ranks
        data = data.contiguous()
        shapes = [data.shape] * len(self.sources) if lengths is None else [torch.Size([n]) for n in lengths]
        received = [data.new_empty(shape) for shape in shapes]
        if self.isAllGather and lengths is None and ranks.count > 1:
            with ranks.timer():
                dist.all_gather([one.view(-1) for one in received], data.view(-1), group=ranks.group)
            return received
        transfers = [(dist.irecv, one, k) for k, one in zip(self.sources, received)]
        transfers += [(dist.isend, data, k) for k in self.targets]
        calls = [
            dist.P2POp(operation, tensor, ranks.globalRanks[k], ranks.group)
            for operation, tensor, k in transfers
            if k != ranks.rank and tensor.numel()
        ]
        if calls:
            with ranks.timer():
                for work in dist.batch_isend_irecv(calls):
                    work.wait()
        return [one.copy_(data) if k == ranks.rank else one for k, one in zip(self.sources, received)]
