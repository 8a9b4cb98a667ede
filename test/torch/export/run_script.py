"""Runs exported training scripts on two ranks: `NAME.py` for each experiment of export-script.test.ts."""

from __future__ import annotations

import functools
import importlib
import os
import sys

import torch
from launch import launch
from training import raises


def train(name: str, *arguments: str) -> None:
    script = importlib.import_module(name)
    sys.argv[1:] = arguments
    args = script.parse_arguments()
    script.train(args, script.start_ranks(args.device))


def replay_with_interruption(name: str) -> None:
    for steps in (["--steps", "3"], []):
        train(name, "--replay", "--checkpoint", f"saved-{name}", "--points", "2", *steps)


def on_device() -> None:
    with sys.modules["mock_gpu"].strictest():
        train("clients", "--replay", "--device", "mock", "--points", "1", "--results", "device-real.jsonl")
    os.environ["LOCAL_WORLD_SIZE"] = "4"
    raises(SystemExit, "each rank needs its own GPU", train, "clients", "--device", "mock")


results = launch(2, [functools.partial(replay_with_interruption, name) for name in ("pair", "clients", "stream")])
raises(SystemExit, "of a run with 2 ranks", train, "pair", "--checkpoint", "saved-pair")
mean = sum(torch.load(f"saved-pair/rank{rank}.pt")["model"]["0.weight"] for rank in (0, 1)) / 2
torch.testing.assert_close(torch.load("pair-real.pt")["0.weight"], mean)
importlib.import_module("mock_gpu")
results += launch(2, [on_device])
sys.exit("".join(one.get("error", "") for of_rank in results for one in of_rank) or None)
