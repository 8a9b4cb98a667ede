"""Runs exported random methods on gloo processes over loopback. Usage: run_cases.py FOLDER RANKS.

FOLDER has cases.json and caseN.py. The results go to rankN.json, and those of autograd to autograd.json.
"""

from __future__ import annotations

import datetime
import gc
import importlib
import itertools
import json
import os
import re
import sys
import traceback
from pathlib import Path
from types import ModuleType

import torch
import torch.distributed as dist
from reference import differentiate

FOLDER = Path(sys.argv[1])
RANKS = int(sys.argv[2])


def write(name: str, results: object) -> None:
    """JSON has no infinities and no NaN, so they are written as strings."""
    (FOLDER / name).write_text(re.sub(r"(?<=[\[ ])(NaN|-?Infinity)(?=[,\]}])", r'"\1"', json.dumps(results)))


def run(method: ModuleType, inputs: list[list[float]]) -> list[list[float]] | str:
    """The weights after each step, which starts from its input; or the exception."""
    model = torch.nn.ParameterList([torch.zeros(len(inputs[0]))])
    results = []
    try:
        optimizer = method.Optimizer(model)
        for point in inputs:
            model[0].data.copy_(torch.tensor(point))
            if "optimizer.step()" in method.__doc__:
                optimizer.zero_grad()
                model[0].sum().backward()
                optimizer.step()
            else:
                optimizer.step(lambda _: model[0].sum(), itertools.repeat(torch.zeros(1)))
            results.append(model[0].tolist())
    except Exception:
        return traceback.format_exc(limit=-2)
    return results


def main() -> None:
    torch.set_num_threads(1)
    torch.set_default_dtype(torch.float64)
    torch.optim.SGD([torch.zeros(1)]).zero_grad()  # imports what optimizers need
    sys.path += [str(FOLDER), "templates/pytorch"]
    cases = json.loads((FOLDER / "cases.json").read_text())
    inputs = [[[float(value) for value in point] for point in case["inputs"]] for case in cases]
    methods = [importlib.import_module(f"case{index}") for index in range(len(cases))]
    gc.freeze()  # each optimizer searches all tracked objects for wrappers of its model
    children = []
    for rank in range(RANKS):
        if pid := os.fork():
            children.append(pid)
            continue
        os.environ["GLOO_SOCKET_IFNAME"] = "lo0" if sys.platform == "darwin" else "lo"
        dist.init_process_group("gloo", (FOLDER / "store").as_uri(), datetime.timedelta(minutes=10), RANKS, rank)
        write(f"rank{rank}.json", [run(method, points) for method, points in zip(methods, inputs, strict=True)])
        dist.barrier()
        os._exit(0)
    references = [
        [differentiate(case["torch"], point, step, RANKS) for step, point in enumerate(points)]
        for case, points in zip(cases, inputs, strict=True)
        if "torch" in case
    ]
    write("autograd.json", references)
    sys.exit(max(os.waitpid(pid, 0)[1] != 0 for pid in children))


main()
