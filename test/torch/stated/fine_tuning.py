"""Fine-tunes a text encoder with a new head, on samples `(input_ids, attention_mask, label)`."""

from __future__ import annotations

from typing import Any

import torch
from torch import Tensor, nn
from torch.utils.data import DataLoader, RandomSampler, SequentialSampler, TensorDataset

pretrained = nn.Sequential(nn.Embedding(20, 8), nn.Linear(8, 8), nn.LayerNorm(8))
pretrained[0].requires_grad_(False)


class Classifier(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.encoder = pretrained
        self.head = nn.Linear(8, 2)

    def forward(self, input_ids: Tensor, attention_mask: Tensor) -> dict[str, Tensor]:
        pooled = (self.encoder(input_ids) * attention_mask[..., None]).sum(1) / attention_mask.sum(1, keepdim=True)
        return {"logits": self.head(pooled)}


def model() -> nn.Module:
    torch.manual_seed(1)
    return Classifier()


def data(batch_size: int = 32) -> dict[str, DataLoader]:
    def texts(count: int) -> TensorDataset:
        labels = torch.randint(2, (count,))
        input_ids = torch.randint(14, (count, 6)) + 6 * labels[:, None]
        return TensorDataset(input_ids, (torch.arange(6) < torch.randint(2, 7, (count, 1))).long(), labels)

    train, validation = texts(1200), texts(100)
    return {
        "train": DataLoader(train, sampler=RandomSampler(train), batch_size=batch_size),
        "validation": DataLoader(validation, sampler=SequentialSampler(validation), batch_size=batch_size),
    }


def loss(model: nn.Module, batch: list[Tensor]) -> Tensor:
    input_ids, attention_mask, labels = batch
    return nn.functional.cross_entropy(model(input_ids, attention_mask)["logits"].view(-1, 2), labels.view(-1))


def parameter_groups(model: nn.Module) -> list[dict[str, Any]]:
    trained = [p for p in model.parameters() if p.requires_grad]
    return [
        {"params": [p for p in trained if p.dim() > 1], "weight_decay": 0.1},
        {"params": [p for p in trained if p.dim() == 1], "weight_decay": 0.0, "lr": 0.03},
    ]
