"""Models with state besides their trained weights."""

import collections
import copy

import torch
from torch import Tensor, nn

torch.set_default_dtype(torch.float64)
calls = 0


class Warmup(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.count = 0
        self.total = torch.zeros(())
        self.history = [0.0]

    def forward(self, x: Tensor) -> Tensor:
        if self.training:
            self.count += 1
            self.total += 0.1
            self.history.append(0.1)
        return 0.1 * self.count * x + self.total * sum(self.history)


class Adapter(nn.Linear):
    """As in loralib's layers.py, `train(False)` merges it into the frozen weight, and returns nothing."""

    def __init__(self, width: int, has_flag: bool) -> None:
        super().__init__(width, width)
        self.requires_grad_(False)
        self.down = nn.Parameter(torch.randn(2, width) / 2)
        self.up = nn.Parameter(torch.randn(width, 2) / 2)
        self.has_flag = has_flag
        self.flag = False

    def is_merged(self) -> bool:
        return self.flag if self.has_flag else not self.training

    def train(self, mode: bool = True) -> None:
        if mode == self.is_merged():
            self.weight.data += (-1 if mode else 1) * (self.up @ self.down).detach()
        self.flag = self.has_flag and not mode
        super().train(mode)

    def forward(self, x: Tensor) -> Tensor:
        return super().forward(x) + (0 if self.is_merged() else x @ self.down.T @ self.up.T)


class Net(nn.Module):
    def __init__(self, kind: str, width: int) -> None:
        super().__init__()
        torch.manual_seed(0)
        self.kind = kind
        self.first = nn.Linear(4, width)
        self.teacher = copy.deepcopy(self.first).requires_grad_(False)
        self.norm = nn.BatchNorm1d(width).train(kind != "frozenNorm")
        self.last = nn.Linear(width, 3)
        self.warmup = torch.jit.script(Warmup()) if kind == "script" else nn.Identity()
        self.adapter = Adapter(4, kind != "flaglessAdapter") if kind.endswith("Adapter") else nn.Identity()
        self.adapter.train(kind != "mergedAdapter")
        self.first.requires_grad_(kind != "unfreezing")
        self.lazy = nn.LazyBatchNorm1d(affine=False) if kind == "lazy" else nn.Identity()
        self.register_buffer("center", None)
        self.count = 0
        self.queue: collections.deque[Tensor] = collections.deque(maxlen=3)

    def train(self, mode: bool = True) -> nn.Module | None:
        super().train(mode)
        if self.kind == "modeFreezing":
            self.last.requires_grad_(mode)
        return None if self.kind.endswith("Adapter") else self

    @torch.no_grad()
    def update(self, mean: Tensor) -> None:
        global calls
        calls += self.kind == "global"
        self.count += self.kind in ("counter", "freezing", "unfreezing", "frozenAtFirst")
        if self.kind in ("teacher", "dataTeacher"):
            (self.teacher.weight if self.kind == "teacher" else self.teacher.weight.data).lerp_(self.first.weight, 0.1)
        if self.kind == "lateBuffer":
            self.center = 0.1 * mean + (0 if self.center is None else 0.9 * self.center)
        if self.kind == "newBuffer":
            self.register_buffer("total", getattr(self, "total", 0) + 0.1 * mean)
        if self.kind == "queue":
            self.queue.append(0.1 * mean)
        if self.kind == "clamped":
            self.last.weight.data.clamp_(-0.45, 0.45)

    def forward(self, x: Tensor) -> Tensor:
        if self.training and self.count == 2 and self.kind in ("freezing", "unfreezing"):
            self.first.requires_grad_(self.kind == "unfreezing")
        if self.training and self.kind == "frozenAtFirst":
            self.first.requires_grad_(self.count >= 2)
        x = self.lazy(self.adapter(self.warmup(x)))
        hidden = self.first(x)
        if self.training:
            self.update(hidden.mean(0))
        shift = sum(self.queue) + getattr(self, "total", 0) + (0 if self.center is None else self.center)
        return self.last(torch.tanh(self.norm(hidden) + self.teacher(x) - shift)) / (1 + 0.1 * self.count)


def model(kind: str = "plain", width: int = 6, evaluating: bool = False) -> nn.Module:
    net = Net(kind, width)
    if evaluating:  # as after `from_pretrained`
        net.eval()
    return net


def data() -> tuple[Tensor, Tensor]:
    x = torch.randn(24, 4, generator=torch.Generator().manual_seed(1)) + 1
    return x, x[:, :3].argmax(1)


def loss(model: nn.Module, batch: tuple[Tensor, Tensor]) -> Tensor:
    x = batch[0].clone().requires_grad_()
    value = nn.functional.cross_entropy(model(x), batch[1])
    if model.kind == "penalty":
        return value + torch.autograd.grad(value, x, create_graph=True)[0].square().sum()
    return value
