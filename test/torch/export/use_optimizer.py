"""Uses exported optimizers in one process, as a user of PyTorch does. Usage: use_optimizer.py FOLDER"""

from __future__ import annotations

import copy
import importlib
import sys
import unittest

import torch
from torch import Tensor, nn

sys.path.insert(0, sys.argv.pop(1))
adamw, diloco, marina, unnamed = map(importlib.import_module, ["adamw", "diloco", "marina", "unnamed"])
torch.set_default_dtype(torch.float64)
INPUTS = torch.randn(16, 4)


def network() -> nn.Module:
    torch.manual_seed(0)
    return nn.Sequential(nn.Linear(4, 8), nn.BatchNorm1d(8), nn.Dropout(0.5), nn.Linear(8, 1))


def weights(model: nn.Module) -> Tensor:
    return nn.utils.parameters_to_vector(model.parameters()).detach()


def backward(model: nn.Module) -> Tensor:
    model.zero_grad()
    loss = (model(INPUTS) - INPUTS[:, :1]).square().mean()
    loss.backward()
    return loss


class Usage(unittest.TestCase):
    def test_equals_pytorch_with_scheduler_clipping_and_resume(self) -> None:
        results = []
        for create in (lambda params: adamw.Optimizer(params, 0.05), lambda params: torch.optim.AdamW(params, 0.05)):
            model = network()
            optimizer = create(model.parameters())
            scheduler = torch.optim.lr_scheduler.StepLR(optimizer, 2, 0.5)
            for step in range(8):
                if step == 5:
                    saved = copy.deepcopy([optimizer.state_dict(), scheduler.state_dict()])
                    optimizer = create(model.parameters())
                    scheduler = torch.optim.lr_scheduler.StepLR(optimizer, 2, 0.5)
                    optimizer.load_state_dict(saved[0])
                    scheduler.load_state_dict(saved[1])
                backward(model)
                nn.utils.clip_grad_norm_(model.parameters(), 0.5)
                optimizer.step()
                scheduler.step()
            results.append(weights(model))
        torch.testing.assert_close(*results, rtol=0, atol=1e-9)

    def test_the_learning_rate_is_that_of_the_inner_optimizer(self) -> None:
        model = network()
        optimizer = diloco.Optimizer(model)
        self.assertEqual(optimizer.param_groups[0]["lr"], 0.01)
        optimizer.param_groups[0]["lr"] = 0
        optimizer.step(lambda: backward(model))
        self.assertTrue(torch.equal(weights(model), weights(network())))

    def test_batch_norm_counts_a_repeated_batch_once(self) -> None:
        model, losses = network(), []
        optimizer = marina.Optimizer(model, lr=0)
        for _ in range(4):
            optimizer.step(lambda: losses.append(backward(model)) or losses[-1])
        self.assertEqual((len(losses), int(model[1].num_batches_tracked)), (7, 4))
        self.assertEqual(losses[-1], losses[-2])  # the same dropout
        self.assertNotEqual(losses[-2], losses[-3])

    def test_mistakes_are_explained(self) -> None:
        model = network()
        optimizer = marina.Optimizer(model)
        backward(model)
        optimizer.step()
        self.assertRaisesRegex(RuntimeError, r"step\(loss_of, batches\)", optimizer.step)
        self.assertRaisesRegex(TypeError, "iterator", optimizer.step, lambda batch: batch, [INPUTS])
        saved = optimizer.state_dict()
        for entry in saved["state"].values():
            entry["rank 1 of 2"] = entry.pop("rank 0 of 1")
        self.assertRaisesRegex(ValueError, "needs its own state_dict", optimizer.load_state_dict, saved)
        model.float()
        self.assertRaisesRegex(RuntimeError, "dtype or device", optimizer.step)
        self.assertRaisesRegex(ValueError, "no learning rate", unnamed.Optimizer(network(), lr=0.1).step)


unittest.main()
