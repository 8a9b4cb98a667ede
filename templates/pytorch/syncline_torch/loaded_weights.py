"""The weights that a rank has loaded with its optimizer, while the checkpoint of a model has only one rank's."""

from __future__ import annotations

import traceback
import warnings

import torch
from torch import nn

from .worker import Worker


class LoadedWeights:
    """Notices if other weights are loaded before the next forward pass.

    After a distributed or consolidated checkpoint, it restores this rank's, because `set_state_dict` loads the model
    after the optimizer. Otherwise the weights that were loaded last are kept.
    """

    def __init__(self, worker: Worker, isConsolidated: bool) -> None:
        callers = [frame.f_globals.get("__name__", "") for frame, _ in traceback.walk_stack(None)]
        self._restores = isConsolidated or any(name.startswith("torch.distributed.checkpoint") for name in callers)
        self._weights = worker.weights
        self._own = worker.x.clone()
        self._handles = [nn.modules.module.register_module_forward_pre_hook(self.release)]
        if worker.model is not None:
            self._handles.append(worker.model.register_load_state_dict_post_hook(self._compare))

    def _compare(self, *_: object) -> None:
        self._weights.read()
        if torch.equal(self._weights.x, self._own):
            return
        if self._restores:
            message = "this rank keeps the weights from its optimizer's state_dict, instead of the ones loaded later"
            self._weights.x.copy_(self._own)
            self._weights.write()
        else:
            message = "this rank's weights from its optimizer's state_dict were replaced; to resume, load that last"
        warnings.warn(message, stacklevel=1)

    @torch._disable_dynamo
    def release(self, *_: object) -> None:
        if self._handles:
            while self._handles:
                self._handles.pop().remove()
            self._compare()
            del self._own
