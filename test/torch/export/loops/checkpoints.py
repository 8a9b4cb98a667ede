"""Each way to save and resume gives the weights of an undisturbed run."""

from __future__ import annotations

import copy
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
from training import (
    assert_close,
    exported,
    from_rank_0,
    network,
    on_rank_1,
    ours,
    raises,
    theirs,
    train,
    warns,
    weights,
)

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
        return dict(zip(("model_state_dict", "optim_state_dict"), from_rank_0(get_state_dict(*run, options=full))))

    full = StateDictOptions(full_state_dict=True)
    broadcast = StateDictOptions(full_state_dict=True, broadcast_from_rank0=True)
    unconsolidated, resumed = of_rank_0(stopped("rounds")), ours("rounds")
    set_state_dict(*resumed, **unconsolidated)
    raises(ValueError, "rank 1 .*consolidate", train, *resumed)
    for name in ("plain", "rounds"):
        first = stopped(name)
        first[1].consolidate_state_dict()
        saved = of_rank_0(first)
        own = {} if dist.get_rank() else saved["optim_state_dict"]
        resumed = ours(name)
        set_optimizer_state_dict(*resumed, own, options=broadcast)
        raises(ValueError, "rank 1 .*without `broadcast", train, *resumed)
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


def test_all_ranks_stop_until_each_has_loaded_its_own_state() -> None:
    own = stopped("rounds")[1].state_dict()
    model, optimizer = ours("rounds")
    with on_rank_1(warns(UserWarning, "next step will fail.*consolidate_state_dict")):
        optimizer.load_state_dict(from_rank_0(own))
    for _ in range(2):
        raises(ValueError, "rank 1 .*consolidate_state_dict", optimizer.step)
    if dist.get_rank():
        optimizer.load_state_dict(own)
    assert_resumes("rounds", model, optimizer)


def test_all_ranks_stop_if_one_has_caught_an_error_of_loading() -> None:
    foreign = theirs()[1].state_dict()
    for name in ("plain", "rounds"):
        own = stopped(name)[1].state_dict()
        model, optimizer = ours(name)
        with on_rank_1(raises(ValueError, "state_dict")):
            optimizer.load_state_dict(foreign if dist.get_rank() else own)
        raises(ValueError, "rank 1 could not load", optimizer.step)
        model, optimizer = ours(name)
        raises(ValueError, "state_dict", optimizer.load_state_dict, foreign)
        assert torch.equal(train(model, optimizer), train(*ours(name)))  # no rank has loaded, so they start afresh


def test_a_rank_that_lacks_its_state_later_takes_no_step() -> None:
    _, optimizer = stopped("rounds")
    saved = from_rank_0(optimizer.state_dict())
    for call in (lambda: optimizer.load_state_dict(saved), optimizer.step):
        with on_rank_1(raises(ValueError, "consolidate_state_dict")):
            call()


def test_ranks_at_different_steps_get_a_warning() -> None:
    saved = stopped("plain")[1].state_dict()
    model, optimizer = ours()
    if dist.get_rank():
        optimizer.load_state_dict(saved)
    warns(UserWarning, "different steps", train, model, optimizer, [0])


def test_weights_loaded_after_the_optimizer_are_kept_with_a_warning() -> None:
    model, optimizer = ours("rounds")
    optimizer.load_state_dict(stopped("rounds")[1].state_dict())
    with warns(UserWarning, "were replaced"):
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
