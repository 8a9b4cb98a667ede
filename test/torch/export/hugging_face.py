"""Runs the guide's recipes for Trainer and Accelerate with a tiny Llama, against DiLoCo in a plain loop."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

import safetensors.torch
import torch
import torch.distributed as dist
from accelerate import Accelerator
from launch import run_tests
from training import DilocoByHand, exported, raises, weights
from transformers import LlamaConfig, LlamaForCausalLM, Trainer, TrainerCallback, TrainingArguments

GUIDE = (Path(__file__).parents[3] / "docs/guides/export-to-pytorch.md").read_text()
TRAINER, ACCELERATE = (block.split("```")[0] for block in GUIDE.split("```python\n")[-2:])
TOKENS = torch.randint(32, (44, 8), generator=torch.Generator().manual_seed(0))

# On CPUs, Trainer loads with `map_location="cpu:0"`, which PyTorch does not know.
torch.serialization.register_package(0, lambda _: None, lambda storage, place: storage if place == "cpu:0" else None)


def llama() -> LlamaForCausalLM:
    torch.manual_seed(0)
    sizes = {"hidden_size": 16, "intermediate_size": 32, "num_hidden_layers": 2, "num_attention_heads": 2}
    return LlamaForCausalLM(LlamaConfig(vocab_size=32, tie_word_embeddings=True, **sizes))


def batches() -> list[dict[str, torch.Tensor]]:
    return [{"input_ids": rows, "labels": rows} for rows in TOKENS.split(2)[dist.get_rank() :: 2]]


def run(recipe: str, **given: Any) -> torch.Tensor:
    rank = str(dist.get_rank())
    os.environ.update(RANK=rank, LOCAL_RANK=rank, WORLD_SIZE="2", LOCAL_WORLD_SIZE="2", ACCELERATE_USE_CPU="1")
    imported = {one.__name__: one for one in (Accelerator, Trainer, TrainerCallback, TrainingArguments)}
    model = llama()
    exec(recipe, {**imported, "Optimizer": exported("rounds"), "model": model, **given})
    dist.barrier()
    return weights(model)


def assert_is_diloco(found: torch.Tensor) -> None:
    """After 11 steps, in the middle of a period."""
    model = llama()
    optimizer = DilocoByHand(model.parameters())
    for batch in batches():
        model(**batch).loss.backward()
        optimizer.step()
        optimizer.zero_grad()
    error = float((found - weights(model)).norm() / (weights(model) - weights(llama())).norm())
    assert error < 1e-4, error


def test_accelerate_equals_a_plain_loop_after_resuming() -> None:
    run(ACCELERATE, loader=batches()[:6], checkpoint=None)
    assert_is_diloco(run(ACCELERATE, loader=batches()[6:], checkpoint="saved"))


def test_trainer_equals_a_plain_loop_also_after_resuming() -> None:
    settings = {"output_dir": "run", "use_cpu": True, "report_to": [], "disable_tqdm": True}
    settings.update(max_steps=11, save_steps=6, per_device_train_batch_size=2, train_sampling_strategy="sequential")
    given = {"settings": settings, "dataset": [{"input_ids": row, "labels": row} for row in TOKENS]}
    whole = run(TRAINER, checkpoint=None, **given)
    assert_is_diloco(whole)
    assert torch.equal(run(TRAINER, checkpoint="run/checkpoint-6", **given), whole)
    run(TRAINER.replace("[Consolidate()]", "[]"), checkpoint=None, **given)
    raises(ValueError, "consolidate_state_dict", run, TRAINER, checkpoint="run/checkpoint-6", **given)


def test_safetensors_saves_and_loads_the_model() -> None:
    model = llama()
    exported("rounds")(model)
    file = f"{dist.get_rank()}.safetensors"
    safetensors.torch.save_model(model, file)
    model.lm_head.weight.data.zero_()
    safetensors.torch.load_model(model, file)
    assert torch.equal(weights(model), weights(llama()))


Path("errors.json").write_text(json.dumps(run_tests(2, globals())))
