"""Clipping, accumulation, `GradScaler`, DDP and FSDP."""

from __future__ import annotations

import contextlib
import functools
import warnings
from collections.abc import Callable, Iterator
from typing import Any
from unittest import mock

import torch
import torch.distributed as dist
from torch import Tensor
from torch.distributed.fsdp import fully_shard
from torch.nn.utils import clip_grad_norm_
from torch.utils.checkpoint import checkpoint
from training import (
    DDP,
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


@contextlib.contextmanager
def warnings_as_errors() -> Iterator[None]:
    with warnings.catch_warnings():
        warnings.filterwarnings("error", "the gradients were changed")
        yield


def edited(model: Any, optimizer: Any, edit: Callable[[Any], Any]) -> Tensor:
    for step in range(5):
        optimizer.zero_grad()
        loss(model, step).backward()
        edit(model)
        optimizer.step()
    return weights(model)


def clip_by_layer(model: Any) -> None:
    params = list(model.parameters())
    clip_grad_norm_(params[:2], 0.1, norm_type=torch.inf)
    clip_grad_norm_(params[4], 0.2, norm_type=1, foreach=False)


def test_clipping_applies_to_the_mean() -> None:
    expected = train(*theirs(), clip=1)
    with warnings_as_errors():
        assert_close(train(*ours(), clip=1), expected)
        assert_close(train(*ours("limited")), expected)
        model = DDP(network())
        expected = edited(model, torch.optim.SGD(model.parameters(), 0.01, 0.9), clip_by_layer)
        assert_close(edited(*ours("heavy"), clip_by_layer), expected)


def test_one_clip_across_two_optimizers_applies_to_the_mean() -> None:
    def run(model: Any, optimizers: list[Any]) -> Tensor:
        for step in range(6):
            loss(model, step).backward()
            clip_grad_norm_(model.parameters(), 0.5)
            for optimizer in optimizers:
                optimizer.step()
                optimizer.zero_grad()
        return weights(model)

    def split(model: Any, for_matrices: Any, for_vectors: Any) -> list[Any]:
        matrices = [p for p in model.parameters() if p.dim() > 1]
        return [for_matrices(matrices, 0.01), for_vectors([p for p in model.parameters() if p.dim() == 1], 0.01)]

    heavy = functools.partial(torch.optim.SGD, momentum=0.9)
    reference, model = DDP(network()), network()
    expected = run(reference, split(reference, heavy, torch.optim.AdamW))
    with warnings_as_errors():
        assert_close(run(model, split(model, exported("heavy"), exported("plain"))), expected)


def test_accumulation_sends_the_gradients_once_per_step() -> None:
    def run(model: Any, optimizer: Any) -> Tensor:
        for step in range(4):
            loss(model, 100 + step).backward()
            train(model, optimizer, [step], clip=1)
        return weights(model)

    def count_sums(model: Any, optimizer: Any) -> int:
        with mock.patch.object(dist, "all_reduce", wraps=dist.all_reduce) as all_reduce, warnings_as_errors():
            assert_close(run(model, optimizer), expected)
        return sum(call.args[1] == dist.ReduceOp.SUM for call in all_reduce.call_args_list)

    expected = run(*theirs())
    model, optimizer = ours()
    model.forward = lambda x: checkpoint(model[1:], model[0](x), use_reentrant=True)
    assert count_sums(model, optimizer) == 4
    model, optimizer = ours()
    assert count_sums(DDP(model), optimizer) == 0


def averaged_in_step() -> tuple[Any, Any]:
    """What the exports of Syncline 0.4 did: `step()` averages whatever gradients the ranks have."""
    model = network()
    return model, averaging(torch.optim.SGD(model.parameters(), 0.01, 0.9))


def test_ranks_can_differ_in_backward_passes_before_a_collective() -> None:
    def edit(model: Any) -> None:
        for _ in range(2 * dist.get_rank()):
            loss(model, 100).backward()
        dist.barrier()

    with warnings_as_errors():
        assert_close(edited(*ours("heavy"), edit), edited(*averaged_in_step(), edit))


def test_other_changes_apply_to_the_own_gradient_with_a_warning() -> None:
    rank = dist.get_rank()

    def clip(model: Any, limit: float = 0.1) -> None:
        clip_grad_norm_(model.parameters(), limit)

    foreign = torch.zeros(1, requires_grad=True)
    foreign.grad = torch.ones(1)
    edits = [
        lambda model: model[0].bias.grad.div_(2 + rank),
        lambda model: setattr(model[0].bias, "grad", model[0].bias.grad * rank),
        lambda model: torch.nn.utils.clip_grad_value_(model.parameters(), 0.01),
        lambda model: clip(model, 0.1 + 0.1 * rank),
        lambda model: clip(model) if rank else model[0].bias.grad.zero_(),
        lambda model: (clip(model), model[0].bias.grad.data.add_(rank)),
        lambda model: (clip(model), loss(model, 100).backward(), clip(model)),
        lambda model: (foreign.grad.fill_(1), clip_grad_norm_([*model.parameters(), foreign], 0.1)),
    ]
    for edit in edits:
        with warns(UserWarning, "own gradient.*DistributedDataParallel"):
            found = edited(*ours("heavy"), edit)
        assert_close(found, edited(*averaged_in_step(), edit))


def test_one_rank_can_read_its_gradient_norm() -> None:
    def edit(model: Any) -> None:
        if dist.get_rank() == 0:
            clip_grad_norm_(model.parameters(), torch.inf)

    with warnings_as_errors():
        assert_close(edited(*ours("heavy"), edit), train(*ours("heavy"), range(5)))


def test_gradients_that_differ_after_ddp_are_averaged_again() -> None:
    def edit(model: Any) -> None:
        for p in model.parameters():
            p.grad *= 3 - 4 * dist.get_rank()

    model, optimizer = ours("heavy")
    assert_close(edited(DDP(model), optimizer, edit), train(*ours("heavy"), range(5)))


def test_a_rank_without_a_batch_contributes_zero() -> None:
    reference = theirs()
    model, optimizer = ours()
    (loss(reference[0], 0) * dist.get_rank()).backward()
    reference[1].step()
    if dist.get_rank():
        loss(model, 0).backward()
    optimizer.step()
    assert_close(weights(model), weights(reference[0]))


def test_a_step_leaves_the_gradients_unchanged() -> None:
    model, optimizer = ours()
    loss(model, 0).backward()
    expected = model[0].weight.grad.clone()
    optimizer.step()
    assert torch.equal(model[0].weight.grad, expected)


def scaled(model: Any, optimizer: Any, clips: bool) -> tuple[Tensor, list[float]]:
    """Rank 1 overflows in steps 2 and 7."""
    scaler = torch.amp.GradScaler("cpu", growth_interval=3)
    scales = []
    for step in range(11):
        optimizer.zero_grad()
        scaler.scale(loss(model, step) * (1e38 if step % 5 == 2 and dist.get_rank() else 1)).backward()
        if clips:
            scaler.unscale_(optimizer)
            clip_grad_norm_(model.parameters(), 1)
        scaler.step(optimizer)
        scaler.update()
        scales.append(scaler.get_scale())
    return weights(model), scales


def test_grad_scaler_skips_the_same_steps() -> None:
    taken = [step for step in range(11) if step % 5 != 2]
    for clips in (False, True):
        for name in ("plain", "rounds", "lowRank"):
            expected = train(*ours(name), taken, clip=int(clips))
            with warnings_as_errors():
                found, scales = scaled(*ours(name), clips)
            assert_close(found, expected)
            assert scales == scaled(*theirs(), clips)[1]
            model, optimizer = ours(name)
            optimizer.step = lambda step=optimizer.step: step()  # hides the signature, as Accelerate does
            assert_close(scaled(model, optimizer, clips)[0], expected)


def test_ranks_with_and_without_grad_scaler_skip_the_same_steps() -> None:
    """Rank 0 overflows in steps 2 and 7. Rank 1 bypasses its scaler in some steps."""

    def run(model: Any, optimizer: Any, bypassed: range) -> Tensor:
        scaler = torch.amp.GradScaler("cpu")
        for step in range(11):
            if dist.get_rank() and step in bypassed:
                train(model, optimizer, [step])
                continue
            scaler.scale(loss(model, step) * (1e38 if step % 5 == 2 and not dist.get_rank() else 1)).backward()
            scaler.step(optimizer)
            scaler.update()
            optimizer.zero_grad()
        return weights(model)

    for name in ("plain", "rounds", "lowRank"):
        expected = train(*ours(name), [step for step in range(11) if step % 5 != 2])
        for bypassed in (range(11), range(5, 9)):
            assert_close(run(*ours(name), bypassed), expected)


def test_grad_scaler_can_start_after_the_first_step() -> None:
    found, expected = ours("rounds"), ours("rounds")
    train(*found, [0])
    with warns(UserWarning, "in the same step"):
        scaled(*found, clips=False)
    assert_close(weights(found[0]), train(*expected, [0, *(step for step in range(11) if step % 5 != 2)]))


def test_diloco_sends_nothing_between_its_first_step_and_its_outer_steps() -> None:
    run = ours("rounds")
    train(*run, [0])
    with mock.patch.object(dist, "all_reduce", wraps=dist.all_reduce) as all_reduce:
        train(*run, range(1, 11))
    assert all_reduce.call_count == 2


def test_grad_scaler_with_float16() -> None:
    model, optimizer = ours()
    scaler = torch.amp.GradScaler("cpu", growth_interval=5)
    for step in range(40):
        optimizer.zero_grad()
        with torch.autocast("cpu", torch.float16):
            value = loss(model, step)
        scaler.scale(value).backward()
        scaler.step(optimizer)
        scaler.update()
    assert optimizer.state[model[0].weight]["step"] == 35
    assert_replicated(weights(model))


def test_ddp_before_or_after_changes_no_method() -> None:
    for name in ("sparse", "plain", "rounds", "twoBits"):
        wrapped = DDP(network(), gradient_as_bucket_view=True)
        found = train(wrapped, exported(name)(wrapped.parameters()), clip=1)
        expected = train(*ours(name), clip=1)
        assert_close(found, expected)
        model, optimizer = ours(name)
        assert_close(train(DDP(model), optimizer, clip=1), expected)
    raises(RuntimeError, "separate workers", train, DDP(model, static_graph=True), optimizer)


def test_a_compiled_step() -> None:
    model, optimizer = ours("rounds")
    optimizer.step = torch.compile(optimizer.step, backend="eager")
    assert_close(train(model, optimizer), train(*ours("rounds")))


def test_fsdp_is_refused() -> None:
    model, optimizer = ours("rounds")
    fully_shard(model)
    raises(TypeError, "FSDP", exported("plain"), model)
    raises(TypeError, "FSDP", train, model, optimizer)
