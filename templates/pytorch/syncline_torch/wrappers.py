"""Notices DistributedDataParallel and FSDP around the parameters, also if they are added after the optimizer."""

from __future__ import annotations

import functools
import gc
import sys
import warnings
import weakref
from collections.abc import Sequence
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor, nn

from .ranks import Ranks


def instancesOf(kind: type) -> list[Any]:
    """Asks the garbage collector, because a parameter does not know the modules around it."""
    kinds = [kind]
    for known in kinds:
        kinds.extend(type.__subclasses__(known))
    return [one for one in gc.get_referrers(*kinds) if type(one) in kinds]


def refuseSharding(params: Sequence[Tensor], mayBeReplaced: bool = False) -> None:
    """`fully_shard` replaces parameters by new ones, so that the optimizer's parameters get no gradients."""
    isSharded = any(hasattr(p, mark) for p in params for mark in ("placements", "_fsdp_flattened", "_is_flat_param"))
    wrapper = getattr(sys.modules.get("torch.distributed.fsdp"), "FSDPModule", None)
    if isSharded or (mayBeReplaced and wrapper and instancesOf(wrapper)):
        raise TypeError(
            "FSDP and tensor parallelism are not supported, because the method needs whole parameters on each rank; "
            "use DistributedDataParallel inside a node, and pass one rank of each node as `process_group`"
        )


class DdpWatcher:
    """Keeps DDP from averaging gradients that the method needs separately."""

    def __init__(self, ranks: Ranks, isSynchronous: bool) -> None:
        self.ranks = ranks
        self.isSynchronous = isSynchronous
        self.params: list[Tensor] = []
        self.isActive = False
        self.averagesAll = False  # whether DDP gives all ranks the same gradients in the next backward pass
        self._searchedAt: set[int] = set()

    def watch(self, params: list[Tensor]) -> None:
        self.params = params
        if dist.is_available() and dist.is_initialized():
            ddpWatchers().add(self)
            for ddp in instancesOf(nn.parallel.DistributedDataParallel):
                watchDdp(ddp, "module", getattr(ddp, "module", None))

    def beforeForward(self, ddp: Any, trainable: list[Tensor]) -> None:
        wrapped = set(map(id, ddp._module_parameters))
        trained = {id(p) for p in self.params if p.requires_grad}
        if not trained & wrapped:
            return
        own = set(self.ranks.globalRanks)
        averaged = set(dist.get_process_group_ranks(ddp.process_group))
        self.isActive = True
        reduced = wrapped.intersection(map(id, trainable))  # DDP ignores what is unfrozen later
        coversAll = own <= averaged and trained <= reduced
        self.averagesAll = self.isSynchronous and ddp.require_backward_grad_sync and coversAll
        self.ranks.node = ddp.process_group if len(own & averaged) == 1 else None
        if self.isSynchronous or self.ranks.node is not None:
            return
        if own != averaged or ddp.static_graph or ddp._delay_all_reduce_params:
            raise RuntimeError(
                f"DistributedDataParallel averages the gradients of ranks {sorted(own & averaged)}, which are separate "
                "workers of the method; remove it, or give DDP the ranks of one node and the optimizer one rank of "
                "each node as `process_group`"
            )
        self._refuseOtherOptimizers([p for p in trainable if p.requires_grad and id(p) not in trained])
        if ddp.require_backward_grad_sync:
            warnings.warn("the method communicates itself, so the all-reduce of DDP is switched off", stacklevel=1)
        ddp.require_backward_grad_sync = False
        ddp.require_forward_param_sync = False

    def _refuseOtherOptimizers(self, others: list[Tensor]) -> None:
        """The search is slow, so it is only repeated after the first changes of these parameters."""
        version = sum(p._version for p in others)
        if not others or version in self._searchedAt or len(self._searchedAt) > 2:
            return
        exported: set[Tensor] = set()
        trained: set[Tensor] = set()
        for optimizer in instancesOf(torch.optim.Optimizer):
            for group in vars(optimizer).get("param_groups", []):
                (exported if hasattr(optimizer, "workerClass") else trained).update(group["params"])
        if trained.intersection(others) - exported:
            raise RuntimeError(
                "the method switches off the all-reduce of DistributedDataParallel, so the layers of another optimizer "
                "would not be averaged; wrap only those layers in it, or use an exported optimizer for them too"
            )
        self._searchedAt.add(version)


@functools.cache
def ddpWatchers() -> weakref.WeakSet[DdpWatcher]:
    """The first call starts to notice new instances of DDP."""
    nn.modules.module.register_module_module_registration_hook(watchDdp)
    return weakref.WeakSet()


def watchDdp(ddp: nn.Module, name: str, module: nn.Module | None) -> None:
    """Leaves instances without parameters of an exported optimizer unchanged."""
    if not isinstance(ddp, nn.parallel.DistributedDataParallel) or name != "module" or module is None:
        return
    params = set(module.parameters())
    isRelated = any(params.intersection(watcher.params) for watcher in ddpWatchers())
    if isRelated and not isinstance(ddp._pre_forward, BeforeDdpForward):
        # A forward hook would miss `ddp.forward()` and the composable `replicate`.
        ddp._pre_forward = BeforeDdpForward(ddp, module)


class BeforeDdpForward:
    def __init__(self, ddp: nn.Module, module: nn.Module) -> None:
        self.ddp = ddp
        self.original = ddp._pre_forward
        self.trainable = [p for p in module.parameters() if p.requires_grad]

    @torch._disable_dynamo
    def __call__(self, /, *args: Any, **kwargs: Any) -> Any:
        for watcher in ddpWatchers():
            watcher.beforeForward(self.ddp, self.trainable)
        return self.original(*args, **kwargs)

    def __reduce__(self) -> tuple[Any, ...]:
        """A pickle or a copy of the model gets the method of PyTorch."""
        return getattr, (self.ddp, "_pre_forward")
