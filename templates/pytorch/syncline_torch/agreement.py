"""Events on one rank that decide the next step of all ranks: an overflow, or a checkpoint that could not be loaded."""

from __future__ import annotations

import warnings

import torch
from torch import Tensor

from .layout import require, upload
from .ranks import Ranks


class Agreement:
    """One small all-reduce at the start of a step.

    A synchronous method needs it in every step. Other methods have steps without messages, so they run it only in the
    optimizer's first step, and in every step once any rank has used `GradScaler`.
    """

    def __init__(self, ranks: Ranks, isSynchronous: bool) -> None:
        self.ranks = ranks
        self.isDue = True  # whether all ranks run it in their next step
        self.overflow: Tensor | None = None  # in a step under `GradScaler`, its flag
        self.loadError = ""  # why this rank's last `load_state_dict` has failed
        self.lacksState = False  # whether it got the checkpoint of another rank
        self._isInEveryStep = isSynchronous

    def reach(self, step: int, values: Tensor) -> tuple[bool, Tensor, Tensor]:
        """Returns whether to take the step, and the lowest and highest `values` of the ranks, on the CPU."""
        hasScaler = self.overflow is not None
        if self.ranks.count == 1 or not (self.isDue or hasScaler):
            require(not self.lacksState, self.loadError)
            return True, values, values
        if not self.isDue:
            warnings.warn("all ranks must start to use `GradScaler` in the same step, or they hang", stacklevel=1)
        flags = upload([0, hasScaler, self.lacksState, bool(self.loadError), step % 2**24], values.dtype, values.device)
        if self.overflow is not None:
            flags[0] = self.overflow
        own = torch.cat([flags, values])
        message = torch.stack([-own, own])
        self.ranks.allReduce(message, op="MAX")
        negatedLowest, highest = message.cpu()
        lowest = -negatedLowest
        overflowed, anyHasScaler, anyLacksState, anyFailed, lastStep = highest[: len(flags)].tolist()
        stepsDiffer = lastStep != lowest[len(flags) - 1]
        if anyLacksState or (anyFailed and stepsDiffer):
            raise ValueError(next(filter(None, self.ranks.allGatherObjects(self.loadError))))
        if stepsDiffer:
            warnings.warn("the ranks are at different steps; to resume, load the state on all of them", stacklevel=1)
        if self.overflow is not None:
            self.overflow.fill_(overflowed)  # this keeps the scale equal on all ranks
        self.isDue = self._isInEveryStep = self._isInEveryStep or bool(anyHasScaler)
        self.loadError = ""
        return not overflowed, lowest[len(flags) :], highest[len(flags) :]
