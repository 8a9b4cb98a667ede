"""A small model in float64. Its metrics tell how many values the device holds, and the longest copy to the host."""

from typing import Any

import torch
from syncline_device.session import Session
from torch import nn

torch.set_default_dtype(torch.float64)
seen: dict[str, Any] = {"session": None, "copied": 0}


def count_copies(name: str) -> None:
    method = getattr(torch.Tensor, name)

    def counted(tensor: torch.Tensor, *args: Any, **options: Any) -> Any:
        result = method(tensor, *args, **options)
        if not tensor.is_cpu and getattr(result, "is_cpu", True):
            seen["copied"] = max(seen["copied"], tensor.numel())
        return result

    setattr(torch.Tensor, name, counted)


def watched_batch(session: Session, run_batch: Any = Session.run_batch, **request: Any) -> Any:
    if session is not seen["session"]:
        seen.update(session=session, copied=0)
    return run_batch(session, **request)


Session.run_batch = watched_batch
for copying in ("cpu", "to", "tolist"):
    count_copies(copying)


def model(width: int = 6) -> nn.Module:
    first = nn.Sequential(nn.Linear(5, width, bias=False), nn.BatchNorm1d(width), nn.Tanh())
    return nn.Sequential(first, nn.Linear(width, width), nn.Tanh(), nn.Linear(width, 3))


def data() -> Any:
    inputs = torch.randn(96, 5)
    return inputs, inputs[:, :3].argmax(1)


def loss(model: nn.Module, batch: Any) -> torch.Tensor:
    return nn.functional.cross_entropy(model(batch[0]), batch[1])


def metrics(model: nn.Module, batch: Any) -> dict[str, float]:
    tensors = seen["session"].tensors.values() if seen["session"] else []
    return {"held": sum(map(len, tensors)), "copied": seen["copied"]}
