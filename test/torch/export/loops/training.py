"""A small model, its training loop, and the reference: `torch.optim` under DDP."""

from __future__ import annotations

import contextlib
import importlib
import unittest
from collections.abc import Callable, Iterable
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor, nn
from torch.nn.parallel import DistributedDataParallel as DDP

raises = unittest.TestCase().assertRaisesRegex
warns = unittest.TestCase().assertWarnsRegex


def on_rank_1(context: Any) -> Any:
    return context if dist.get_rank() else contextlib.nullcontext()


def from_rank_0(value: Any) -> Any:
    sent = [value]
    dist.broadcast_object_list(sent)
    return sent[0]


def exported(name: str) -> Any:
    return importlib.import_module(name).Optimizer


def network() -> nn.Sequential:
    torch.manual_seed(0)
    return nn.Sequential(nn.Linear(8, 16), nn.LayerNorm(16), nn.Tanh(), nn.Linear(16, 4))


def loss(model: Callable[[Tensor], Tensor], step: int, dtype: torch.dtype = torch.float32) -> Tensor:
    x = torch.randn(8, 8, generator=torch.Generator().manual_seed(10 * step + dist.get_rank()))
    return nn.functional.cross_entropy(model(x.to(dtype)).float(), x[:, :4].argmax(1))


def weights(model: nn.Module) -> Tensor:
    return torch.cat([p.detach().flatten() for p in model.parameters()])


def assert_close(found: Tensor, expected: Tensor) -> None:
    """Relative to the distance that training has covered."""
    error = float((found - expected).norm() / (expected - weights(network())).norm())
    assert error < 2e-5, error


def assert_replicated(value: Tensor) -> None:
    first = value.clone()
    dist.broadcast(first, 0)
    assert torch.equal(first, value)


def train(model: nn.Module, optimizer: Any, steps: Iterable[int] = range(11), clip: float = 0) -> Tensor:
    for step in steps:
        loss(model, step, next(model.parameters()).dtype).backward()
        if clip:
            nn.utils.clip_grad_norm_(model.parameters(), clip)
        optimizer.step()
        optimizer.zero_grad()
    return weights(model)


def ours(name: str = "plain") -> tuple[Any, Any]:
    model = network()
    return model, exported(name)(model)


def theirs() -> tuple[Any, Any]:
    model = DDP(network())
    return model, torch.optim.AdamW(model.parameters(), 0.01)


def averaging(optimizer: torch.optim.Optimizer) -> torch.optim.Optimizer:
    """Makes `step()` average the gradients over the two ranks."""

    def average(*_: object) -> None:
        for p in (p for group in optimizer.param_groups for p in group["params"] if p.grad is not None):
            dist.all_reduce(p.grad.div_(2))

    optimizer.register_step_pre_hook(average)
    return optimizer


class DilocoByHand(torch.optim.AdamW):
    """The experiment `rounds`."""

    def __init__(self, params: Any, lr: float = 0.01) -> None:
        super().__init__(params, lr)
        self.common = {p: p.detach().clone() for group in self.param_groups for p in group["params"]}
        self.outer = torch.optim.SGD(self.common.values(), 0.7, 0.9, nesterov=True)
        self.count = 0

    @torch.no_grad()
    def step(self) -> None:
        super().step()
        self.count += 1
        if self.count % 4 == 0:
            for p, common in self.common.items():
                change = (common - p) / dist.get_world_size()
                dist.all_reduce(change)
                common.grad = change if p.requires_grad else None
            self.outer.step()
            for p, common in self.common.items():
                p.copy_(common)
