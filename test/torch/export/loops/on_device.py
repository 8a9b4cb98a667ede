"""The rules of a GPU, on the mock device."""

from __future__ import annotations

import mock_gpu
import torch
import torch.distributed as dist
from torch import nn
from training import exported, raises


def test_the_mock_device_refuses_what_a_gpu_refuses() -> None:
    x = torch.ones(2, 2, device="mock")
    raises(RuntimeError, "same device", torch.add, x, torch.ones(2))
    raises(RuntimeError, "another device", x.normal_, generator=torch.Generator())
    with mock_gpu.strictest():
        raises(TypeError, "no float64", x.double)
        for tensor in (x.cpu(), x.T, x.short()):
            raises((TypeError, ValueError), "NCCL", dist.all_reduce, tensor)
    mock_gpu.waits.value = 0
    assert bool(x.sum() > 0) and mock_gpu.waits.value == 1


def test_the_mock_device_has_its_own_generator() -> None:
    torch.manual_seed(0)
    first = torch.rand(3, device="mock").cpu()
    torch.default_generator.manual_seed(0)
    assert not torch.equal(torch.rand(3, device="mock").cpu(), first)
    assert torch.equal(torch.rand(3), first)


def test_transposed_buffers_are_broadcast() -> None:
    model = nn.Linear(2, 2).to("mock")
    model.register_buffer("table", torch.full((2, 3), dist.get_rank(), dtype=torch.int16, device="mock").T)
    with mock_gpu.strictest():
        exported("plain")(model)
    assert not model.table.cpu().any()


def test_the_host_waits_at_most_five_times_per_step_for_100_layers() -> None:
    waits = {}
    for name in ("plain", "limited", "rounds", "orthogonal", "lowRank", "chunked"):
        model = nn.Sequential(*(nn.Linear(8, 8) for _ in range(100))).to("mock")
        with mock_gpu.strictest():
            optimizer = exported(name)(model)
            for _ in range(2):
                mock_gpu.waits.value = 0
                optimizer.zero_grad()
                model(torch.ones(1, 8, device="mock")).sum().backward()
                optimizer.step()
        waits[name] = mock_gpu.waits.value
    assert max(waits.values()) <= 5, waits
