"""The model of curve.sh."""

import torch
from torch import Tensor, nn


def model() -> nn.Module:
    return nn.Sequential(nn.Linear(64, 256), nn.ReLU(), nn.Linear(256, 256), nn.ReLU(), nn.Linear(256, 8))


def data() -> list[torch.utils.data.Subset]:
    inputs = torch.randn(5000, 64)
    return torch.utils.data.random_split(torch.utils.data.TensorDataset(inputs, inputs[:, :8].argmax(1)), [4700, 300])


def loss(model: nn.Module, batch: list[Tensor]) -> Tensor:
    return nn.functional.cross_entropy(model(batch[0]), batch[1])
