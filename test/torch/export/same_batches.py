"""The training script reads each form of `data()` as `fromTorch` does. The argument is an empty folder."""

from __future__ import annotations

import runpy
import sys
from pathlib import Path

import torch

HEAD = """
import random, torch
from torch.utils.data import DataLoader, TensorDataset, random_split
def model(): pass
def loss(model, batch): pass
def samples(): return TensorDataset(torch.randn(8, 2) + random.random(), torch.arange(8))
def doubled(items): return [2 * part for part in torch.utils.data.default_collate(items)]
"""
FORMS = [
    "def data(): return samples()",
    "def data(): return samples(), samples()",
    "def data(): return random_split(samples(), [6, 2])",
    "def data(): return {'train': samples(), 'test': samples()}",
    "def data(): return samples().tensors",
    "def data(): return list(samples())",
    "def data(): return DataLoader(samples(), collate_fn=doubled), DataLoader(samples())",
    "def data(): return samples()\ncollate = doubled",
    "def data(): return TensorDataset(torch.full((8,), float(open('value.txt').read())))",
]

script = runpy.run_path(str(Path("templates/pytorch/train.py").resolve()))
sys.path.append(str(Path("runtime/host/torch").resolve()))
server = runpy.run_module("syncline_source")
folder = Path(sys.argv[1])
(folder / "value.txt").write_text("3")
for k, form in enumerate(FORMS):
    path = folder / f"form{k}.py"
    path.write_text(HEAD + form)
    script["seed_all"](0)
    train, collate = script["training_data"](script["load"](path, "user_model"))
    source = server["UserFile"](str(path)).data({}).train
    assert len(train) == source.size, form
    torch.testing.assert_close(collate([train[1], train[4]]), source.batch([1, 4]), msg=form)

saved = folder / "rank0.pt"
torch.save({"step": 5, "ranks": 2}, saved)
try:
    script["read_checkpoint"](saved, 1, torch.device("cpu"))
    raise AssertionError("resumed with another number of ranks")
except SystemExit as refusal:
    assert "found steps [5] of a run with 2 ranks" in str(refusal)
