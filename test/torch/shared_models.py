"""Ways in which `model()` returns tensors that exist outside of the call. The test writes one of them into `KIND`."""

import copy
import functools

import numpy as np
import torch
from torch import Tensor, nn

KIND = ""
print(f"<imported {KIND}>")
torch.set_default_dtype(torch.float32 if KIND == "converted" else torch.float64)


def linear(n_inputs: int, n_outputs: int) -> nn.Linear:
    """Its weights depend on no seed."""
    layer = nn.Linear(n_inputs, n_outputs, bias=False)
    layer.weight.data = torch.arange(n_inputs * n_outputs).to(layer.weight).sin().view(n_outputs, n_inputs) / 2
    return layer


def load() -> nn.Sequential:
    return nn.Sequential(linear(3, 4), nn.BatchNorm1d(4), nn.Tanh(), linear(4, 2))


backbone = load()
teacher = copy.deepcopy(backbone).requires_grad_(False)
lazy = nn.LazyBatchNorm1d()
WEIGHTS = linear(3, 1).weight.detach()
ARRAY = WEIGHTS.numpy().astype(np.float64)
INITIALIZER = torch.Generator().manual_seed(1)
has_head = False
SCALES = torch.ones(8, 1)
SHIFTS = np.zeros((8, 1))
generator = np.random.default_rng(0)


@functools.lru_cache
def cached() -> nn.Sequential:
    return load()


class Distilled(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.student, self.teacher = load(), teacher

    def forward(self, x: Tensor) -> Tensor:
        if self.training:
            self.teacher[0].weight.data.lerp_(self.student[0].weight.data, 0.5)
        return self.student(x) + self.teacher(x)


def model(level: int = 1) -> nn.Module:
    global has_head
    if KIND in ("wrapped", "numpy"):
        layer = linear(3, 1)
        layer.weight = nn.Parameter(WEIGHTS if KIND == "wrapped" else torch.from_numpy(ARRAY))
        return layer
    if KIND == "initialized":
        layer = linear(3, 1)
        layer.weight.data = torch.randn(1, 3, generator=INITIALIZER)
        return layer
    if KIND == "head":
        backbone[3] = nn.Sequential(backbone[3], linear(2, 1))
        return backbone
    if KIND == "guarded":
        if not has_head:
            backbone[3], has_head = linear(4, 1 + level), True
        return backbone
    if KIND == "teacher":
        return Distilled()
    if KIND == "lazy":
        return nn.Sequential(lazy, linear(3, 1))
    body = cached() if KIND == "cached" else backbone
    if KIND in ("freezing", "cached") and level:
        body[0].requires_grad_(False)
    if KIND == "hooked":
        body[0].register_forward_hook(lambda _module, _inputs, output: output + output**2)
        body[3].weight.register_hook(lambda gradient: gradient / 2)
    if KIND == "pruned":
        body[0].weight.data[level] *= -0.5
        body[3].weight.data[level] *= 0.5
    whole = nn.Sequential(body, linear(2, 1))
    return whole.double() if KIND == "converted" else whole


def data(level: int = 1) -> tuple[Tensor, Tensor]:
    x = torch.arange(24, dtype=torch.float64).square().cos().view(8, 3)
    if KIND == "scaled":
        SCALES[level] *= 2
    if KIND == "shifted":
        SHIFTS[level] += 1
    noise = generator.normal(size=(8, 1)) if KIND == "noisy" else SHIFTS
    return x, SCALES * x[:, :1] * x[:, 1:2] + torch.tensor(noise)


def loss(model: nn.Module, batch: tuple[Tensor, Tensor]) -> Tensor:
    if KIND == "failing" and backbone[3].weight.abs().max() > 5:
        raise ValueError("the weights are too large")
    return (model(batch[0]) - batch[1]).square().mean()
