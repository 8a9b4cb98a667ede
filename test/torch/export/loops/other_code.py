"""Closures, edits of `optimizer.state`, and other optimizers and models beside an exported optimizer."""

from __future__ import annotations

import pickle
from collections.abc import Callable
from typing import Any

import torch
from torch import Tensor
from training import DDP, assert_close, exported, loss, network, ours, raises, theirs, train, weights

Step = Callable[[Any, Any, int], None]


def run(step: Step, model: Any, optimizer: Any, clears: bool = True) -> Tensor:
    for t in range(6):
        if clears:
            optimizer.zero_grad()
        step(model, optimizer, t)
    return weights(model)


def accumulated(model: Any, optimizer: Any, t: int) -> None:
    loss(model, 2 * t).backward()
    optimizer.step(lambda: loss(model, 2 * t + 1).backward())
    assert all(p.grad is not None for p in model.parameters())


def manual(model: Any, optimizer: Any, t: int) -> None:
    loss(model, t).backward()
    optimizer.step(lambda: None)


def only_closure(model: Any, optimizer: Any, t: int) -> None:
    optimizer.step(lambda: loss(model, t).backward())


def test_keeps_the_gradients_since_the_last_step_for_a_closure() -> None:
    for step in (accumulated, manual, only_closure):
        model = DDP(network())
        expected = {"plain": run(step, *theirs()), "local": run(step, model, torch.optim.SGD(model.parameters(), 0.01))}
        for name, reference in expected.items():
            for clears in (True, False):
                torch.testing.assert_close(run(step, *ours(name), clears), reference, rtol=0, atol=2e-6)


def test_applies_assignments_to_its_state() -> None:
    def reset(model: Any, optimizer: Any, t: int) -> None:
        train(model, optimizer, [t])
        state = optimizer.state[next(model.parameters())]
        if t == 2:
            state.update({key: torch.zeros_like(value) for key, value in state.items() if key != "step"}, note=1)
        assert ("note" in state) == (t >= 2)

    assert_close(run(reset, *ours()), run(reset, *theirs()))


def test_refuses_edits_of_its_state_that_it_cannot_apply() -> None:
    edits: dict[str, Callable[[Any, Tensor], Any]] = {
        "cannot be deleted": lambda state, p: state.pop(p),
        "cannot be assigned": lambda state, p: state[p].update(step=0),
        "has no `exp_avg`": lambda state, p: state[p].update(exp_avg=torch.zeros_like(p)),
    }
    for message, edit in edits.items():
        model, optimizer = ours()
        train(model, optimizer, range(2))
        edit(optimizer.state, next(model.parameters()))
        raises(ValueError, message, train, model, optimizer)


def test_does_not_switch_off_ddp_for_the_layers_of_another_optimizer() -> None:
    model = DDP(network())
    optimizer = exported("rounds")(model.module[0].parameters())
    train(model, optimizer, range(2))
    other = torch.optim.AdamW(model.module[3].parameters())
    raises(RuntimeError, "another optimizer", train, model, other)


def test_leaves_other_ddp_models_and_all_pickles_alone() -> None:
    before = DDP(network())
    fields = set(vars(before))
    model, _optimizer = ours("rounds")
    assert set(vars(before)) == set(vars(DDP(network()))) == fields and "_pre_forward" not in fields
    pickled = pickle.dumps(DDP(model))
    assert b"rounds" not in pickled
    loss(pickle.loads(pickled), 0).backward()
