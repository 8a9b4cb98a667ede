"""Runs cases on gloo processes over loopback. PyTorch is imported once, before the ranks are forked."""

from __future__ import annotations

import datetime
import gc
import json
import os
import sys
import tempfile
import traceback
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist


def take_turns() -> None:
    """The ranks mostly wait for each other, and gloo spins if a thread is preempted while it holds a lock."""
    if sys.platform == "linux":
        os.sched_setscheduler(0, os.SCHED_BATCH, os.sched_param(0))
        cores = sorted(os.sched_getaffinity(0))
        os.sched_setaffinity(0, {cores[os.getpid() % len(cores)]})


def launch(n_ranks: int, cases: Sequence[Callable[[], Any]]) -> list[list[Any]]:
    """For each rank, the result of each case, or its `error`."""
    torch.set_num_threads(1)
    torch.optim.SGD([torch.zeros(1)], lr=1).zero_grad()  # imports what optimizers need
    os.environ["GLOO_SOCKET_IFNAME"] = "lo0" if sys.platform == "darwin" else "lo"
    take_turns()
    gc.freeze()  # the first optimizer searches all tracked objects for DDP
    with tempfile.TemporaryDirectory() as folder:
        children = []
        for rank in range(n_ranks):
            if pid := os.fork():
                children.append(pid)
                continue
            results = []
            for index, case in enumerate(cases):
                try:
                    if not dist.is_initialized():
                        store = Path(folder, f"store{index}").as_uri()
                        dist.init_process_group("gloo", store, datetime.timedelta(minutes=10), n_ranks, rank)
                    result = case()
                    dist.monitored_barrier()  # if one rank has failed, all start the next case afresh
                    results.append(result or {})
                except BaseException:
                    results.append({"error": traceback.format_exc()})
                if "error" in results[-1] and dist.is_initialized():
                    dist.destroy_process_group()
                    gc.collect()
            Path(folder, f"{rank}.json").write_text(json.dumps(results).replace("NaN", "null"))
            os._exit(0)
        for pid in children:
            os.waitpid(pid, 0)
        return [json.loads(Path(folder, f"{rank}.json").read_text()) for rank in range(n_ranks)]


def run_tests(n_ranks: int, namespace: dict[str, Any]) -> dict[str, str]:
    """Runs the functions `test_*` that the command line names, or all of them. Returns the errors of each."""
    names = [name for name in namespace if name.startswith("test_") and name in (sys.argv[1:] or namespace)]
    by_rank = launch(n_ranks, [namespace[name] for name in names])
    errors = {name: {results[i].get("error", "") for results in by_rank} for i, name in enumerate(names)}
    return {name: "".join(sorted(texts)) for name, texts in errors.items()}
