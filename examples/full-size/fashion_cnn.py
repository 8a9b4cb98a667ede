"""The convolutional network of the BGMD paper (1,163,978 weights) on Fashion-MNIST."""

import torch
from download import load
from torch import Tensor, nn
from torch.utils.data import TensorDataset


def model() -> nn.Module:
    layers = nn.Sequential(
        nn.Conv2d(1, 64, 5),
        nn.MaxPool2d(2),
        nn.ReLU(),
        nn.Conv2d(64, 64, 5),
        nn.MaxPool2d(2),
        nn.ReLU(),
        nn.Flatten(),
        nn.Linear(1024, 1024),
        nn.ReLU(),
        nn.Dropout(0.5),
        nn.Linear(1024, 10),
    )
    # Convolutions and pooling are faster in this memory format.
    return layers.to(memory_format=torch.channels_last)


def data() -> tuple[TensorDataset, TensorDataset]:
    train, test = (load("FashionMNIST", train=is_train) for is_train in (True, False))
    std, mean = torch.std_mean(train.data.float())

    def normalized(images: Tensor, labels: Tensor) -> TensorDataset:
        return TensorDataset((images.unsqueeze(1) - mean) / std, labels)

    return normalized(train.data, train.targets), normalized(test.data, test.targets)


def loss(model: nn.Module, batch: tuple[Tensor, Tensor]) -> Tensor:
    images, labels = batch
    return nn.functional.cross_entropy(model(images), labels)
