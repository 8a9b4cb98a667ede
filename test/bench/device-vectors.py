"""ResNet-18 for `device-vectors.ts` (Linux). As a script, it trains with `torch.optim`: device-vectors.py adam|diloco

Before each round it prints the processor time and peak memory of the process that the benchmark has started, with all
of its descendants.
"""

import copy
import glob
import json
import os
import runpy
import sys
from pathlib import Path
from typing import Any

import torch
from torch import nn

WORKERS = 4
PERIOD = 2
STEPS = 15
resnet = runpy.run_path(str(Path(__file__).with_name("torch-resnet.py")))
data = resnet["data"]
counts = {"gradients": 0}


def model() -> nn.Module:
    """With the stem of torchvision, which makes gradients cheap and the optimizer's share large."""
    net = resnet["model"]()
    net[0] = nn.Sequential(resnet["convolution"](3, 64, 7, 2), nn.MaxPool2d(3, 2, 1))
    return net


def descendants(pid: str) -> list[str]:
    children = [child for file in glob.glob(f"/proc/{pid}/task/*/children") for child in Path(file).read_text().split()]
    return [pid, *(one for child in children for one in descendants(child))]


def stat_of(pid: str) -> list[str]:
    return Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()


def print_usage() -> None:
    own = str(os.getpid())
    pids = descendants(own if __name__ == "__main__" else str(os.getppid()))
    seconds = {pid: sum(map(int, stat_of(pid)[11:13])) / os.sysconf("SC_CLK_TCK") for pid in pids}
    peaks = [Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0] for pid in pids]
    total = sum(seconds.values())
    usage = {"seconds": total, "node": total - seconds[own], "bytes": 1024 * sum(map(int, peaks))}
    print("usage", json.dumps(usage), file=sys.stderr)


def loss(model: nn.Module, batch: Any) -> torch.Tensor:
    if model.training:
        if counts["gradients"] % (WORKERS * PERIOD) == 0:
            print_usage()
        counts["gradients"] += 1
    return nn.functional.cross_entropy(model(batch[0]), batch[1])


def train_by_hand(is_local: bool) -> None:
    inputs, labels = data()
    common = model()
    replicas = [copy.deepcopy(common) for _ in range(WORKERS)] if is_local else [common]
    inner = [torch.optim.Adam(replica.parameters(), 1e-4, fused=True) for replica in replicas]
    outer = torch.optim.SGD(common.parameters(), lr=0.7, momentum=0.9, nesterov=True)
    n_batches = WORKERS // len(replicas)
    for step in range(1, STEPS + 1):
        for replica, optimizer in zip(replicas, inner):
            for chosen in torch.randint(len(inputs), (n_batches, 32)):
                (loss(replica, (inputs[chosen], labels[chosen])) / n_batches).backward()
            optimizer.step()
            optimizer.zero_grad()
        if is_local and step % PERIOD == 0:
            synchronize(common, replicas, outer)


@torch.no_grad()
def synchronize(common: nn.Module, replicas: list[nn.Module], outer: torch.optim.Optimizer) -> None:
    groups = list(zip(common.parameters(), *(replica.parameters() for replica in replicas)))
    for shared, *own in groups:
        shared.grad = shared.clone()
        for parameter in own:
            shared.grad.sub_(parameter, alpha=1 / WORKERS)
    outer.step()
    outer.zero_grad()
    for shared, *own in groups:
        for parameter in own:
            parameter.copy_(shared)


if __name__ == "__main__":
    train_by_hand(sys.argv[1] == "diloco")
