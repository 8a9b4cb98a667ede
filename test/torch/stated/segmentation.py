"""A small U-Net that finds discs. Its loss adds the Dice loss of each image to the binary cross-entropy."""

from __future__ import annotations

import torch
from torch import Tensor, nn
from torch.utils.data import DataLoader, Dataset, random_split


class Discs(Dataset):
    def __init__(self, count: int) -> None:
        centers = torch.rand(count, 2, 1, 1) * 8
        grid = torch.stack(torch.meshgrid(torch.arange(8.0), torch.arange(8.0), indexing="ij"))
        self.masks = ((grid - centers).norm(dim=1, keepdim=True) < 1 + 2 * torch.rand(count, 1, 1, 1)).float()
        self.images = self.masks + 0.5 * torch.randn_like(self.masks)

    def __len__(self) -> int:
        return len(self.images)

    def __getitem__(self, index: int) -> dict[str, Tensor]:
        return {"image": self.images[index], "mask": self.masks[index]}


class UNet(nn.Module):
    def __init__(self) -> None:
        super().__init__()
        self.down = nn.Sequential(nn.Conv2d(1, 4, 3, padding=1), nn.BatchNorm2d(4), nn.ReLU(inplace=True))
        self.up = nn.Sequential(nn.MaxPool2d(2), nn.ConvTranspose2d(4, 4, 2, stride=2))
        self.out = nn.Conv2d(8, 1, 1)

    def forward(self, images: Tensor) -> Tensor:
        features = self.down(images)
        return self.out(torch.cat([features, self.up(features)], dim=1))


def model() -> nn.Module:
    torch.manual_seed(1)
    return UNet()


def data() -> tuple[DataLoader, DataLoader]:
    train, validation = random_split(Discs(300), [200, 100], generator=torch.Generator().manual_seed(0))
    return DataLoader(train, batch_size=32, shuffle=True, num_workers=0), DataLoader(validation, batch_size=8)


def dice(predicted: Tensor, masks: Tensor) -> Tensor:
    overlap = 2 * (predicted * masks).sum((1, 2, 3))
    return ((overlap + 1e-6) / ((predicted + masks).sum((1, 2, 3)) + 1e-6)).mean()


def loss(model: nn.Module, batch: dict[str, Tensor]) -> Tensor:
    logits = model(batch["image"])
    return nn.BCEWithLogitsLoss()(logits, batch["mask"]) + 1 - dice(logits.sigmoid(), batch["mask"])


def metrics(model: nn.Module, batch: dict[str, Tensor]) -> dict[str, Tensor]:
    return {"dice": dice((model(batch["image"]) > 0).float(), batch["mask"])}
