"""The state of a rank as part of `state_dict()["state"]`.

`torch.distributed.checkpoint` loads only the tensors that a new optimizer already has, and keeps one rank's copy of
each key. Bodies create their state as they run, and it can differ between ranks. So it is saved in a tuple, which is
stored whole, under a key that names the rank.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import torch
from torch import Tensor

from .layout import require
from .weights import Weights
from .worker import Worker


class MissingState(ValueError):
    """This rank lacks its part of a checkpoint that another rank of the run can load."""


def checkpointKey(worker: Worker) -> str:
    return "all ranks" if worker.isReplicated else f"rank {worker.rank} of {worker.count}"


def saveWorker(worker: Worker, params: Sequence[Tensor]) -> dict[str, Any]:
    worker.ranks.finish()
    worker.weights.read()
    indices = {p: index for index, p in enumerate(params)}
    saved = {
        "size": len(worker.x),
        "order": [indices[p] for p in worker.weights.params],
        "state": worker.state._save(),
        "streams": {name: f"{a:016x}{b:016x}" for name, (a, b) in worker.streams.items()},
    }
    hasMasterCopy = any(p.dtype != worker.x.dtype for p in worker.weights.params)
    if hasMasterCopy or not worker.isReplicated:
        saved["x"] = worker.x
    return {**saved, "count": countValues(saved)}


def countValues(value: Any) -> int:
    if isinstance(value, dict):
        return countValues(list(value.values()))
    return sum(map(countValues, value)) if isinstance(value, (list, tuple)) else 1


def packStates(worker: Worker, params: Sequence[Tensor], byRank: dict[str, Any]) -> dict[int, Any]:
    """All parameters have the same keys, whichever are frozen. The last trainable one holds the values."""
    holder = max((index for index, p in enumerate(params) if p.requires_grad), default=0)
    return {
        index: {
            "step": worker.x.new_full((1,), worker.state.step, dtype=torch.int64),
            **{key: (saved,) if index == holder else () for key, saved in byRank.items()},
        }
        for index in range(len(params))
    }


def findSavedWorker(worker: Worker, stateDict: dict[str, Any]) -> dict[str, Any]:
    key = checkpointKey(worker)
    saved = stateDict.get("worker")  # the format of Syncline 0.4
    if saved and "rank" in saved and (saved["rank"], saved["ranks"]) != (worker.rank, worker.count):
        saved = None
    entries: dict[str, Any] = {}
    for index, entry in stateDict["state"].items():  # `dcp.load` puts all but the tensors of entry 5 under "5"
        entries.setdefault(str(index), {}).update(entry)
    for entry in entries.values():
        if entry.get(key) and entry[key][0]["state"]["step"] == int(entry["step"]):
            saved = entry[key][0]
    if saved is None:
        advice = "load one that this method has saved, and freeze the same parameters first"
        require(not worker.isReplicated, f"the state_dict has no state of this method; {advice}")
        isOfOtherRank = any(name.endswith(f" of {worker.count}") for entry in entries.values() for name in entry)
        raise (MissingState if isOfOtherRank and worker.count > 1 else ValueError)(
            f"each rank needs its own state_dict, from a run with as many ranks ({worker.count}); save "
            "one file per rank, or call `optimizer.consolidate_state_dict()` on all ranks before rank 0 saves"
        )
    # `broadcast_from_rank0` sends only the values that a new optimizer has too.
    if "count" in saved and saved["count"] != countValues(saved) - 1:
        raise MissingState("the state is incomplete; load it on each rank, without `broadcast_from_rank0`")
    return saved


def isConsolidated(stateDict: dict[str, Any]) -> bool:
    return len({key for entry in stateDict["state"].values() for key in entry if key.startswith("rank ")}) > 1


def loadWorker(worker: Worker, params: Sequence[Tensor], saved: dict[str, Any]) -> None:
    trained = [params[index] for index in saved["order"]] if "order" in saved else worker.weights.params
    size = sum(p.numel() for p in trained)
    require(saved["size"] == size, f"expected the state of {size} weights, found {saved['size']}")
    worker.ranks.finish()
    if list(map(id, trained)) != list(map(id, worker.weights.params)):
        worker.use(Weights(trained))
    if "x" in saved:
        worker.weights.read()
        worker.x.copy_(saved["x"])
        worker.weights.write()
    worker.state = worker.stateClass(worker)
    worker.state._load(saved["state"])
    streams = saved.get("streams", {})
    worker.streams = {name: [int(text[:16], 16), int(text[16:], 16)] for name, text in streams.items()}
