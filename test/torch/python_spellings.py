"""Evaluates the cases of python-spellings.test.ts in every library that has their names. JSON in, JSON out."""

import builtins
import json
import math
import multiprocessing
import random
import statistics
import sys
import tempfile
import warnings
from collections.abc import Callable, Iterator
from typing import Any

import numpy as np
import torch
import torch.distributed as dist

Case = dict[str, Any]
N_WORKERS = 4
NUMPY = [builtins, math, random, statistics, np, np.linalg, np.random, np.ndarray]
TORCH = [torch, torch.linalg, torch.nn.functional, torch.Tensor]


def flat(value: Any) -> list[float]:
    if isinstance(value, tuple):
        value = value[0]
    return np.asarray(value, dtype=float).ravel().tolist()


def apply(case: Case, library: Any, name: str, convert: Callable[[Any], Any]) -> Any:
    if case["form"] == "constant":
        return getattr(library, name)
    named = {key: convert(value) if isinstance(value, list) else value for key, value in case["args"].items()}
    if case["form"] == "attribute":
        return getattr(named["v"], "T" if name == "t" else name)
    keywords = {}
    if "dim" in named:
        keywords["dim" if library in TORCH else "axis"] = named.pop("dim")
    if "max" in named and "min" not in named:
        keywords["max"] = named.pop("max")
    result = getattr(library, name)(*named.values(), **keywords)
    if result is None or isinstance(result, type):
        raise TypeError("the function has no value")
    return result


def gradient_of(case: Case, name: str) -> list[float]:
    v = torch.tensor(case["args"]["v"], requires_grad=True)
    (v[0] * apply(case, torch.Tensor, name, lambda _: v[0])).backward()
    return flat(v.grad)


def results_of(case: Case) -> Iterator[tuple[str, list[float]]]:
    for name in case["names"]:
        if case["mode"] == "gradient":
            if hasattr(torch.Tensor, name):
                yield name, gradient_of(case, name)
            continue
        for library in NUMPY + TORCH:
            # The language has `sum`, `max` and `min` itself, so those of Python are never translated.
            if library is builtins and name in ("sum", "max", "min"):
                continue
            convert = torch.tensor if library in TORCH else np.array
            try:
                values = [x for _ in range(case["draws"]) for x in flat(apply(case, library, name, convert))]
            except (AttributeError, TypeError, ValueError, RuntimeError, IndexError, Warning):
                continue
            yield f"{library.__name__}.{name}", values


def communicate(rank: int, store: str) -> dict[str, list[float]]:
    dist.init_process_group("gloo", f"file://{store}", rank=rank, world_size=N_WORKERS)
    v = torch.tensor([rank + 1.0])
    gathered = [torch.zeros(1) for _ in range(N_WORKERS)]
    dist.all_gather(gathered, v)
    dist.all_reduce(v)
    results = {
        "all_reduce": flat(v),
        "all_gather": flat(torch.cat(gathered)),
        "get_rank": flat(dist.get_rank()),
        "get_world_size": flat(dist.get_world_size()),
    }
    dist.destroy_process_group()
    return results


def main() -> None:
    cases = json.load(sys.stdin)
    with tempfile.TemporaryDirectory() as folder, multiprocessing.get_context("fork").Pool(N_WORKERS) as pool:
        last_rank = pool.starmap(communicate, [(rank, f"{folder}/store") for rank in range(N_WORKERS)], 1)[-1]
    # Deprecated functions, such as `torch.range`, do not count.
    warnings.filterwarnings("error", message="torch.range")
    torch.set_default_dtype(torch.float64)
    for seed in (torch.manual_seed, np.random.seed, random.seed):
        seed(0)
    results = [
        {name: last_rank[name] for name in case["names"] if name in last_rank} or dict(results_of(case))
        for case in cases
    ]
    print(json.dumps(results).replace("NaN", "null"))


if __name__ == "__main__":
    main()
