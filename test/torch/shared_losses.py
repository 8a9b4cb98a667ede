"""Trains each variant of `shared_models.py` in the working folder with a plain loop, after a new import."""

import json
import runpy
from pathlib import Path

import torch

losses = {}
for path in Path().glob("*.py"):
    for lr, level in [(0.3, 1), (0.1, 1), (0.2, 0), (0.05, 0)]:
        user = runpy.run_path(str(path))
        batch, model = user["data"](level), user["model"](level)
        for _ in range(4):
            model.zero_grad()
            user["loss"](model, batch).backward()
            with torch.no_grad():
                for parameter in model.parameters():
                    if parameter.grad is not None:
                        parameter -= lr * parameter.grad
        losses[f"{path.stem} {lr} {level}"] = user["loss"](model.eval(), batch).item()
Path("losses.json").write_text(json.dumps(losses))
