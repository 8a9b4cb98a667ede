"""Clipping, accumulation, `GradScaler`, DDP and FSDP."""

from __future__ import annotations

import contextlib
from typing import Any
from unittest import mock

import torch
import torch.distributed as dist
from torch import Tensor
from torch.distributed.fsdp import fully_shard
from torch.utils.checkpoint import checkpoint
from training import DDP, assert_close, assert_replicated, exported, loss, network, ours, raises, theirs, train, weights


def test_clipping_sees_the_mean() -> None:
    expected = train(*theirs(), clip=1)
    assert_close(train(*ours(), clip=1), expected)
    assert_close(train(*ours("limited")), expected)


def test_accumulation_sends_the_gradients_once_per_step() -> None:
    def run(model: Any, optimizer: Any, context: Any) -> Tensor:
        for step in range(4):
            with context():
                loss(model, 100 + step).backward()
            train(model, optimizer, [step], clip=1)
        return weights(model)

    expected = run(*theirs(), contextlib.nullcontext)
    assert_close(run(*ours(), contextlib.nullcontext), expected)
    model, optimizer = ours()
    model.forward = lambda x: checkpoint(model[1:], model[0](x), use_reentrant=True)
    with mock.patch.object(dist, "all_reduce", wraps=dist.all_reduce) as all_reduce:
        assert_close(run(model, optimizer, optimizer.no_sync), expected)
    operations = [call.kwargs.get("op", dist.ReduceOp.SUM) for call in all_reduce.call_args_list]
    assert operations == [dist.ReduceOp.MAX, dist.ReduceOp.SUM, dist.ReduceOp.MAX] * 4  # MAX compares the ranks


def test_unequal_numbers_of_backward_passes_stop_all_ranks() -> None:
    model, optimizer = ours()
    if dist.get_rank() == 0:
        loss(model, 0).backward()
    raises(RuntimeError, "number of backward passes.*no_sync", train, model, optimizer, [0])
    assert torch.equal(weights(model), weights(network()))


def test_a_rank_without_a_batch_contributes_zero() -> None:
    reference = theirs()
    model, optimizer = ours()
    (loss(reference[0], 0) * dist.get_rank()).backward()
    reference[1].step()
    if dist.get_rank():
        loss(model, 0).backward()
    optimizer.step()
    assert_close(weights(model), weights(reference[0]))


def test_different_changes_of_the_mean_gradient_stop_all_ranks() -> None:
    for divide in (Tensor.div_, Tensor.div):
        model, optimizer = ours()
        loss(model, 0).backward()
        model[0].bias.grad = divide(model[0].bias.grad, 1 + dist.get_rank())
        raises(RuntimeError, "different ways.*no_sync", optimizer.step)


def test_no_sync_keeps_gradients_local_until_the_step() -> None:
    model, optimizer = ours("heavy")
    passes = 1 + dist.get_rank()
    for step in range(11):
        optimizer.zero_grad()
        with optimizer.no_sync():
            for _ in range(passes):
                loss(model, step).backward()
        dist.barrier()
        for p in model.parameters():
            p.grad /= passes
        optimizer.step()
    assert_close(weights(model), train(*ours("heavy")))


def test_a_gradient_kept_beyond_zero_grad_is_not_overwritten() -> None:
    model, optimizer = ours()
    with mock.patch.object(optimizer.worker.gradients, "_allocate") as allocate:
        train(model, optimizer, clip=1)
    allocate.assert_not_called()
    for keep in (lambda gradient: gradient, Tensor.detach, Tensor.flatten):
        loss(model, 0).backward()
        kept = keep(model[0].weight.grad)
        expected = kept.clone()
        optimizer.zero_grad()
        train(model, optimizer, [1])
        assert torch.equal(kept, expected)


def scaled(model: Any, optimizer: Any, clips: bool) -> tuple[Tensor, list[float]]:
    """Rank 1 overflows in steps 2 and 7."""
    scaler = torch.amp.GradScaler("cpu", growth_interval=3)
    scales = []
    for step in range(11):
        optimizer.zero_grad()
        scaler.scale(loss(model, step) * (1e38 if step % 5 == 2 and dist.get_rank() else 1)).backward()
        if clips:
            scaler.unscale_(optimizer)
            torch.nn.utils.clip_grad_norm_(model.parameters(), 1)
        scaler.step(optimizer)
        scaler.update()
        scales.append(scaler.get_scale())
    return weights(model), scales


def test_grad_scaler_skips_the_same_steps() -> None:
    taken = [step for step in range(11) if step % 5 != 2]
    for clips in (False, True):
        for name in ("plain", "rounds", "lowRank"):
            expected = train(*ours(name), taken, clip=int(clips))
            found, scales = scaled(*ours(name), clips)
            assert_close(found, expected)
            assert scales == scaled(*theirs(), clips)[1]
            model, optimizer = ours(name)
            optimizer.step = lambda step=optimizer.step: step()  # hides the signature, as Accelerate does
            assert_close(scaled(model, optimizer, clips)[0], expected)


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
