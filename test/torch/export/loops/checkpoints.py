"""Each way to save and resume gives the weights of an undisturbed run."""

from __future__ import annotations

import copy
import unittest
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist
import torch.distributed.checkpoint as dcp
from torch.distributed.checkpoint.state_dict import (
    StateDictOptions,
    get_state_dict,
    set_optimizer_state_dict,
    set_state_dict,
)
from training import assert_close, exported, network, ours, raises, raises_on_rank_1, theirs, train, weights

METHODS = ("plain", "rounds", "twoBits", "orthogonal", "lowRank")


def stopped(name: str) -> tuple[Any, Any]:
    run = ours(name)
    train(*run, range(6))
    return run


def assert_resumes(name: str, model: Any, optimizer: Any) -> None:
    assert torch.equal(train(model, optimizer, range(6, 11)), train(*ours(name))), name


def test_distributed_checkpoint() -> None:
    for name in METHODS:
        dcp.save(dict(zip("mo", stopped(name))), checkpoint_id=f"objects-{name}")
        resumed = ours(name)
        dcp.load(dict(zip("mo", resumed)), checkpoint_id=f"objects-{name}")
        assert_resumes(name, *resumed)


def test_get_and_set_state_dict() -> None:
    for name in METHODS:
        first = stopped(name)
        before = weights(first[0])
        saving = dcp.async_save(dict(zip("mo", get_state_dict(*first))), checkpoint_id=f"states-{name}")
        saving.result()
        assert torch.equal(weights(first[0]), before)
        assert_resumes(name, *first)
        model = network()
        optimizer = exported(name)(model.parameters())
        saved = dict(zip("mo", get_state_dict(model, optimizer)))
        dcp.load(saved, checkpoint_id=f"states-{name}")
        set_state_dict(model, optimizer, model_state_dict=saved["m"], optim_state_dict=saved["o"])
        assert_resumes(name, model, optimizer)


def test_a_consolidated_state_dict_from_rank_0() -> None:
    def of_rank_0(run: Any) -> Any:
        sent = [get_state_dict(*run, options=full)]
        dist.broadcast_object_list(sent)
        return dict(zip(("model_state_dict", "optim_state_dict"), sent[0]))

    full = StateDictOptions(full_state_dict=True)
    broadcast = StateDictOptions(full_state_dict=True, broadcast_from_rank0=True)
    unconsolidated, resumed = of_rank_0(stopped("rounds")), ours("rounds")
    with raises_on_rank_1("consolidate"):
        set_state_dict(*resumed, **unconsolidated)
    for name in ("plain", "rounds"):
        first = stopped(name)
        first[1].consolidate_state_dict()
        saved = of_rank_0(first)
        own = {} if dist.get_rank() else saved["optim_state_dict"]
        resumed = ours(name)
        with raises_on_rank_1("without `broadcast"):
            set_optimizer_state_dict(*resumed, own, options=broadcast)
        resumed = ours(name)
        set_state_dict(*resumed, **saved)
        assert_resumes(name, *resumed)


def test_bfloat16_with_a_layer_unfrozen_in_the_middle_of_a_round() -> None:
    def start(name: str) -> tuple[Any, Any]:
        model = network().bfloat16()
        model[0].requires_grad_(False)
        return model, exported(name)(model)

    for name in ("plain", "rounds"):
        first = start(name)
        train(*first, range(5))
        first[0].requires_grad_(True)
        train(*first, [5])
        resumed = start(name)
        for target, source in zip(resumed, first):
            target.load_state_dict(copy.deepcopy(source.state_dict()))
        resumed[0].requires_grad_(True)
        assert torch.equal(train(*resumed), train(*first))


def test_ranks_can_load_alone_or_at_different_moments() -> None:
    for name in ("plain", "rounds"):
        first, resumed = stopped(name), ours(name)
        for rank in (0, 1):
            if dist.get_rank() == rank:
                for target, source in zip(resumed, first):
                    target.load_state_dict(copy.deepcopy(source.state_dict()))
            dist.barrier()
        if dist.get_rank() == 0:
            first[1].load_state_dict(first[1].state_dict())
        assert_resumes(name, *first)
        assert_resumes(name, *resumed)


def test_weights_loaded_after_the_optimizer_are_kept_with_a_warning() -> None:
    model, optimizer = ours("rounds")
    optimizer.load_state_dict(stopped("rounds")[1].state_dict())
    with unittest.TestCase().assertWarnsRegex(UserWarning, "were replaced"):
        model.load_state_dict(network().state_dict())
    model(torch.ones(8))
    assert torch.equal(weights(model), weights(network()))


def test_the_state_of_another_optimizer_is_refused() -> None:
    raises(ValueError, "no state of this method", ours()[1].load_state_dict, theirs()[1].state_dict())


def test_checkpoints_of_earlier_exports() -> None:
    """The file has `stopped(name)` of both ranks, with the exports of commit e4844ecf."""
    saved = torch.load(Path(__file__).with_name("released-checkpoints.pt"))[dist.get_rank()]
    for name in METHODS:
        resumed = ours(name)
        for target, state in zip(resumed, saved[name]):
            target.load_state_dict(state)
        assert_close(train(*resumed, range(6, 11)), train(*ours(name)))
