"""A model with buffers, dropout and a stream of samples. The variable `INTERRUPTION` says how its run ends."""

import inspect
import os
import signal
import time
from collections.abc import Iterator
from typing import Any

import torch
from torch import nn

PLAN = os.environ.get("INTERRUPTION", "")
counts = {"gradients": 0, "writes": 0}


def save(value: Any, file: Any, write: Any = torch.save) -> None:
    counts["writes"] += 1
    if PLAN == "kill while writing" and counts["writes"] == 4:
        file.write(b"half of a checkpoint")
        file.flush()
        os.kill(os.getpid(), signal.SIGKILL)
    write(value, file)


torch.save = save
if PLAN == "kill while writing":
    # An hour passes with each gradient, so that the next checkpoint is due.
    time.monotonic = lambda real=time.monotonic: real() + 3600 * counts["gradients"]


def wait_for_interruption() -> None:
    """Holds the step until the server of this process has been told to end."""
    server = next(one for one in inspect.stack() if one.function == "answer").frame.f_locals["self"]
    while not server.ending.locked():
        time.sleep(0.01)


class Samples(torch.utils.data.IterableDataset):
    def __iter__(self) -> Iterator[Any]:
        for position in range(1000):
            yield torch.randn(4) + position % 3, position % 3


def model() -> nn.Module:
    return nn.Sequential(nn.Linear(4, 8), nn.BatchNorm1d(8), nn.Dropout(0.2), nn.Linear(8, 3))


def data() -> Any:
    return Samples()


def loss(model: nn.Module, batch: Any) -> torch.Tensor:
    if model.training:
        counts["gradients"] += 1
        print("<gradient>")
        if PLAN == "signal" and counts["gradients"] == 10:
            print("<waiting>")
            wait_for_interruption()
    return nn.functional.cross_entropy(model(batch[0]), batch[1])
