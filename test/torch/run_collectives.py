"""Runs the exported schedules on standard input on four ranks, and checks the tensors that they leave."""

import datetime
import json
import sys
import tempfile
from typing import Any

import torch
import torch.distributed as dist
import torch.multiprocessing as mp

RANKS = 4


def check(schedule: dict[str, Any], given: torch.Tensor, found: torch.Tensor) -> None:
    """Both tensors have a row for each chunk."""
    rank = dist.get_rank()
    inputs = [torch.empty_like(given) for _ in range(RANKS)]
    dist.all_gather(inputs, given)
    if schedule["collective"] == "allGather":
        assert torch.equal(found, torch.stack([inputs[source][source] for source in range(RANKS)]))
    elif schedule["collective"] == "reduceScatter":
        assert torch.equal(found[rank], torch.stack(inputs).sum(0)[rank])
    elif schedule["collective"] == "allReduce":
        assert torch.equal(found, torch.stack(inputs).sum(0))
    elif schedule["collective"] == "broadcast":
        assert torch.equal(found, inputs[0])
    else:
        # A part is in the slot for its distance, in one of the buffers.
        for source in range(RANKS):
            slots = slice((rank - source) % RANKS, None, RANKS)
            assert (found[slots] == inputs[source][slots]).all(dim=1).any()


def run(rank: int, programs: list[str], store: str) -> None:
    timeout = datetime.timedelta(minutes=10)
    dist.init_process_group("gloo", f"file://{store}", rank=rank, world_size=RANKS, timeout=timeout)
    for program in programs:
        module: dict[str, Any] = {"__name__": "exported"}
        exec(program, module)
        schedule = eval(program.splitlines()[-1].strip().removeprefix("main"), module)
        chunks = schedule["nChunks"]
        given = module["numbers_of"](rank, 16 * chunks)
        for execute in (module["run_by_chunks"], module["run_by_steps"]):
            data = given.clone()
            execute(schedule, module["own_steps"](schedule, rank, data), data)
            check(schedule, given.view(chunks, -1), data.view(chunks, -1))
            expected = module["expected_of"](schedule, len(data))
            assert ((data == expected) | expected.isnan()).all()
        if rank == 0:
            print(schedule["algorithm"], flush=True)
    dist.destroy_process_group()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        mp.start_processes(run, (json.load(sys.stdin), f"{folder}/store"), RANKS, start_method="fork")
