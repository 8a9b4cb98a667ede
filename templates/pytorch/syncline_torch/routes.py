"""Sends between chosen ranks, and the numbers with which ranks choose them."""

from __future__ import annotations

import struct
from collections.abc import Sequence
from typing import Any, NamedTuple

import torch
import torch.distributed as dist
from torch import Tensor

from .layout import upload
from .ranks import Ranks


def gatherNumbers(ranks: Ranks, own: Any) -> list[float]:
    """The bits of a float64 are sent as an integer, because MPS has no float64."""
    bits = upload(struct.unpack("q", struct.pack("d", float(own))), torch.int64, ranks.device)
    return torch.cat(ranks.allGather(bits)).cpu().view(torch.float64).tolist()


class Route(NamedTuple):
    """Whom this rank sends to and receives from. Its own rank can be among both."""

    ranks: Ranks
    targets: Sequence[int]
    sources: Sequence[int]
    isAllGather: bool = False

    def send(self, data: Tensor, lengths: Sequence[int] | None = None) -> list[Tensor]:
        """Returns the tensor of each source. `lengths` are needed if they differ from the length of `data`."""
        ranks = self.ranks
        if self.isAllGather and lengths is None:
            return ranks.allGather(data)
        data = data.contiguous()
        shapes = [data.shape] * len(self.sources) if lengths is None else [torch.Size([n]) for n in lengths]
        received = [data.new_empty(shape) for shape in shapes]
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
