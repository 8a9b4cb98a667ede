"""Trains the files of `cases.json` with plain PyTorch on full batches, and writes their metrics to `plain.json`."""

from __future__ import annotations

import importlib
import json
import sys
import warnings
from pathlib import Path
from typing import Any

import torch
from torch.utils.data import DataLoader


def load(name: str) -> tuple[Any, list[Any]]:
    """A new import of a file, with its training and test samples as one batch each."""
    sys.modules.pop(name, None)
    torch.manual_seed(0)
    user = importlib.import_module(name)
    found = user.data()
    batches = []
    for part in found.values() if isinstance(found, dict) else found if isinstance(found, tuple) else [found]:
        loader = part if isinstance(part, DataLoader) else DataLoader(part)
        batches.append(next(iter(DataLoader(loader.dataset, 10**6, collate_fn=loader.collate_fn))))
    return user, batches


def train(user: Any, model: Any, batch: Any, optimizer: Any, steps: int) -> None:
    for _ in range(steps):
        optimizer.zero_grad()
        user.loss(model, batch).backward()
        optimizer.step()


def metrics_of(name: str, lr: float, steps: int) -> dict[str, float]:
    """A file's function `predict` returns the predicted and the true classes, and is not known to Syncline."""
    user, batches = load(name)
    model = user.model()
    train(user, model, batches[0], torch.optim.SGD(model.parameters(), lr), steps)
    model.eval()
    found = {}
    for is_test, batch in enumerate(batches):
        with torch.no_grad():
            own = {"loss": user.loss(model, batch), **(user.metrics(model, batch) if hasattr(user, "metrics") else {})}
        if hasattr(user, "predict"):
            own["accuracy"] = torch.eq(*user.predict(model, batch)).double().mean()
        found.update({f"test{key.capitalize()}" if is_test else key: float(value) for key, value in own.items()})
    return found


def fine_tuned(create: Any) -> torch.Tensor:
    user, batches = load("fine_tuning")
    model = user.model()
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        train(user, model, batches[0], create(user.parameter_groups(model), lr=0.01), 10)
    return torch.nn.utils.parameters_to_vector(model.parameters()).detach()


cases = json.loads(Path("cases.json").read_text())
results: dict[str, Any] = {name: metrics_of(name, **case) for name, case in cases.items()}
expected = fine_tuned(torch.optim.AdamW)
results["exported"] = {
    name: float((fine_tuned(importlib.import_module(name).Optimizer) - expected).abs().max())
    for name in ("built_in", "written")
}
Path("plain.json").write_text(json.dumps(results))
