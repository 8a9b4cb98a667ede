"""Models with state besides their trained weights. As a script, it prints the losses of a plain loop."""

import collections
import copy
import io
import json
import sys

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
        self.register_buffer("center", None)
        self.count = 0
        self.queue: collections.deque[Tensor] = collections.deque(maxlen=3)

    @torch.no_grad()
    def update(self, mean: Tensor) -> None:
        global calls
        calls += self.kind == "global"
        self.count += self.kind == "counter"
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
        x = self.warmup(x)
        hidden = self.first(x)
        if self.training:
            self.update(hidden.mean(0))
        shift = sum(self.queue) + getattr(self, "total", 0) + (0 if self.center is None else self.center)
        return self.last(torch.tanh(self.norm(hidden) + self.teacher(x) - shift)) / (1 + 0.1 * self.count)


def model(kind: str = "plain", width: int = 6) -> nn.Module:
    return Net(kind, width)


def data() -> tuple[Tensor, Tensor]:
    x = torch.randn(24, 4, generator=torch.Generator().manual_seed(1)) + 1
    return x, x[:, :3].argmax(1)


def loss(model: nn.Module, batch: tuple[Tensor, Tensor]) -> Tensor:
    x = batch[0].clone().requires_grad_()
    value = nn.functional.cross_entropy(model(x), batch[1])
    if model.kind == "penalty":
        return value + torch.autograd.grad(value, x, create_graph=True)[0].square().sum()
    return value


def plain_loop(kind: str) -> float:
    net = model(kind)
    optimizer = torch.optim.SGD(net.parameters(), 0.5)
    for _ in range(8):
        optimizer.zero_grad()
        loss(net, data()).backward()
        optimizer.step()
    return loss(net.eval(), data()).item()


def resumed(kind: str) -> float:
    """Two workers, whose model is created again from a checkpoint after each step."""
    from syncline_device.model import DeviceModel
    from syncline_source import Source, UserFile

    source = Source(UserFile(__file__), {"kind": kind})
    options = {"seed": 0, "device": "cpu", "batch": 0, "accumulation": 1, "workers": 2, "parts": None}
    run = DeviceModel(source, **options)
    x = nn.utils.parameters_to_vector(run.parameters).detach()
    for step in range(8):
        total = torch.zeros_like(x)
        for worker in range(2):
            run.call("gradient", {"worker": worker, "seed": step}, x, total, True, False)
        x -= 0.25 * total
        assert "teacher.bias" not in run.buffers[0], "a constant parameter was copied"
        file = io.BytesIO()
        torch.save(run.state_dict(), file)
        run = DeviceModel(source, **options)
        run.load_state_dict(torch.load(io.BytesIO(file.getvalue()), weights_only=True))
    return run.call("evaluate", {"is_test": False}, x, None, False, False)["loss"]


if __name__ == "__main__":
    kinds = sys.argv[1:]
    losses = [plain_loop(kind) for kind in kinds]
    torch.testing.assert_close([resumed(kind) for kind in kinds], losses, rtol=0, atol=1e-12)
    print(json.dumps(losses))
