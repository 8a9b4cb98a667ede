"""Parameter groups, frozen layers, dtypes and memory formats."""

from __future__ import annotations

import functools
import warnings
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor, nn
from training import (
    DDP,
    DilocoByHand,
    assert_close,
    assert_replicated,
    averaging,
    exported,
    loss,
    network,
    ours,
    raises,
    theirs,
    train,
    warns,
    weights,
)


def groups(model: nn.Module, **of_vectors: Any) -> list[dict[str, Any]]:
    named = list(model.named_parameters())
    return [
        {"params": [(name, p) for name, p in named if p.dim() > 1]},
        {"params": [(name, p) for name, p in named if p.dim() == 1], **of_vectors},
    ]


def test_equals_adamw_under_ddp() -> None:
    model, optimizer = ours()
    wrapped, reference = theirs()
    assert_close(train(model, optimizer), train(wrapped, reference))
    expected = reference.state[wrapped.module[0].weight]["exp_avg"]
    torch.testing.assert_close(optimizer.state[model[0].weight]["rule.m"], expected)
    optimizer.state.clear()
    reference.state.clear()
    assert_close(train(model, optimizer), train(wrapped, reference))


def test_named_groups_with_one_cycle() -> None:
    def run(model: nn.Module, create: Any, has_momentum: bool) -> Tensor:
        optimizer = create(groups(model, weight_decay=0), 0.01)
        optimizer.param_groups[0]["weight_decay"] = int(has_momentum)
        scheduler = torch.optim.lr_scheduler.OneCycleLR(optimizer, [0.02, 0.05], 12, cycle_momentum=has_momentum)
        for step in range(11):
            train(model, optimizer, [step])
            scheduler.step()
        return weights(model)

    optim = torch.optim
    for name, peer in {"plain": optim.AdamW, "heavy": optim.SGD, "local": optim.SGD, "rounds": DilocoByHand}.items():
        expected = run(network() if name == "rounds" else DDP(network()), peer, name != "local")
        assert_close(run(network(), exported(name), name != "local"), expected)


def test_groups_of_muon_equal_separate_optimizers() -> None:
    muon = exported("orthogonal")
    model = network()
    options = {"lr": 0.03, "weight_decay": 0.5, "momentum": 0.5}
    found = train(model, muon([{"params": model[:2].parameters()}, {"params": model[3].parameters(), **options}]))
    model = network()
    optimizers = [muon(model[:2]), muon(model[3], **options)]
    for step in range(11):
        model.zero_grad()
        loss(model, step).backward()
        for optimizer in optimizers:
            optimizer.step()
    assert_close(found, weights(model))


def test_options_without_effect_are_refused() -> None:
    model = network()
    raises(ValueError, "`lr` as one number", train, model, exported("oneRate")(groups(model, lr=0.5)))
    raises(ValueError, "no option `weight_decay`", train, model, exported("oneRate")(model, weight_decay=0.1))


def stepped(name: str, gradient: float, *options: dict[str, Any]) -> list[float]:
    """The weights after two steps from 1, with one group for each dictionary of options."""
    params = [torch.ones(1, requires_grad=True) for _ in options]
    optimizer = exported(name)([{"params": [p], **own} for p, own in zip(params, options)])
    for _ in range(2):
        optimizer.zero_grad()
        (gradient * sum(params)).backward()
        optimizer.step()
    return [round(p.item(), 5) for p in params]


def test_groups_set_the_arguments_of_a_body() -> None:
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        for key in ("weight_decay", "decay"):
            assert stepped("ownNames", 0, {}, {key: 0.0}) == [0.9025, 1]
        assert stepped("otherDecay", 1, {}, {"decay": 0.0}) == [0.855, 0]
        assert stepped("otherDecay", 1, {}, {"rate": 1}) == [0.855, 0.71]
        labels = {"name": "head", "decay": False, "initial_lr": 0.5, "foreach": None, "maximize": False}
        assert stepped("otherDecay", 1, {}, labels) == [0.855, 0.855]
        assert stepped("local", 1, {"weight_decay": 0.0}, {"weight_decay": 0.0}) == [0.98, 0.98]


def test_ignored_options_of_groups_get_a_warning() -> None:
    # This `decay` is no weight decay.
    for option in ({"weight_decay": 0.0}, {"momentum": 0}, {"alpha": 0.5}):
        with warns(UserWarning, f"no option `{next(iter(option))}`.*can set `lr`, `decay`"):
            assert stepped("otherDecay", 1, option, option) == [0.855, 0.855]
    with warns(UserWarning, "no option `weight_decay`"):
        assert stepped("innerDecay", 0, {"weight_decay": 0.0}) == [0.9025]
    with warns(UserWarning, "`period` as one number"):
        assert stepped("local", 1, {}, {"period": 3}) == [0.98, 0.98]
    with warns(UserWarning, "`floor` as one number"):
        assert stepped("ownNames", 0.1, {}, {"floor": 9}) == stepped("ownNames", 0.1, {}, {})


def averaged_adamw(params: Any, lr: float) -> Any:
    """DDP does not follow layers that are frozen or unfrozen."""
    return averaging(torch.optim.AdamW(params, lr))


def toggled(create: Any, at_first: bool) -> Tensor:
    model = network()
    model[0].requires_grad_(at_first)
    optimizer = create(model.parameters(), 0.01)
    for is_trained in (at_first, not at_first, at_first):
        before = weights(model[0].requires_grad_(is_trained))
        train(model, optimizer, range(8))
        assert torch.equal(weights(model[0]), before) != is_trained
    return weights(model)


def test_layers_frozen_and_unfrozen_later() -> None:
    for at_first in (True, False):
        assert_close(toggled(exported("plain"), at_first), toggled(averaged_adamw, at_first))
        assert_close(toggled(exported("rounds"), at_first), toggled(DilocoByHand, at_first))
        for name in ("orthogonal", "chunked", "lowRank", "local"):
            assert_replicated(toggled(exported(name), at_first))


def test_a_group_added_later() -> None:
    def run(create: Any) -> Tensor:
        model = network()
        optimizer = create(model[3].parameters(), 0.01)
        train(model, optimizer, range(3))
        optimizer.add_param_group({"params": model[0].parameters(), "lr": 0.02})
        return train(model, optimizer)

    assert_close(run(exported("plain")), run(averaged_adamw))


def test_layers_that_some_ranks_do_not_use() -> None:
    def run(wrap: Any, create: Any) -> Tensor:
        model = network()
        uses = iter([step % 3 > dist.get_rank() for step in range(11)])
        model.forward = lambda x: model[3](model[1](model[0](x)) if next(uses) else model[0](x))
        return train(wrap(model), create(model.parameters(), 0.01), clip=1)

    expected = run(functools.partial(DDP, find_unused_parameters=True), torch.optim.AdamW)
    assert_close(run(lambda model: model, exported("plain")), expected)


def test_channels_last_and_mixed_dtypes() -> None:
    def run(create: Any) -> Tensor:
        torch.manual_seed(0)
        model = nn.ModuleList([nn.Conv2d(4, 4, 3).to(memory_format=torch.channels_last), nn.Linear(2, 1).double()])
        optimizer = create(model.parameters(), 0.01)
        for _ in range(4):
            optimizer.zero_grad()
            model[1](model[0](torch.randn(2, 4, 4, 4) + dist.get_rank()).double()).square().mean().backward()
            optimizer.step()
        assert model[0].weight.is_contiguous(memory_format=torch.channels_last)
        return weights(model)

    torch.testing.assert_close(run(exported("plain")), run(averaged_adamw), rtol=0, atol=1e-6)


def test_each_parameter_has_a_storage_as_safetensors_requires() -> None:
    assert all(p.untyped_storage().nbytes() == p.nbytes for p in ours()[0].parameters())


def test_strided_buffers_are_broadcast() -> None:
    model = network()
    model.register_buffer("table", torch.full((4, 6), float(dist.get_rank()))[:, :3])
    model.register_buffer("expanded", torch.tensor(dist.get_rank()).expand(2, 3))
    exported("plain")(model)
    assert not model.table.any() and not model.expanded.any()


def test_bfloat16_has_the_levels_and_random_numbers_of_float32() -> None:
    gradient = 0.01 * torch.randn(10**5, generator=torch.Generator().manual_seed(0))

    def along_gradient(name: str, dtype: torch.dtype) -> float:
        p = nn.Parameter(torch.zeros_like(gradient, dtype=dtype))
        p.grad = gradient.to(dtype)
        exported(name)([p]).step()
        return float(p.detach().float() @ gradient)

    for name in ("twoBits", "sparse"):
        assert abs(along_gradient(name, torch.bfloat16) / along_gradient(name, torch.float32) - 1) < 0.01


def test_bfloat16_accumulates_steps_below_its_precision() -> None:
    p = nn.Parameter(torch.ones(2, dtype=torch.bfloat16))
    optimizer = exported("local")([p], lr=2**-11)
    p.grad = torch.ones_like(p)
    for step in range(32):
        if step == 16:
            p.data[1] = 0.5
        optimizer.step()
    assert p.tolist() == [1 - 2**-6, 0.5 - 2**-7]


def test_adamw_holds_at_most_five_copies() -> None:
    with torch.profiler.profile(profile_memory=True) as profile:
        model = nn.Sequential(*(nn.Linear(256, 256) for _ in range(16)))  # chunks are an eighth, as on a GPU
        optimizer = exported("plain")(model)
        for _ in range(2):
            optimizer.zero_grad()
            model(torch.ones(256)).sum().backward()
            optimizer.step()
    events = sorted(profile.profiler.kineto_results.events(), key=lambda event: event.start_ns())
    peak = torch.tensor([event.nbytes() for event in events if event.name() == "[memory]"]).cumsum(0).max()
    copies = float(peak / weights(model).nbytes)
    assert 4 <= copies <= 5, copies
