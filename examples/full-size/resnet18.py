"""ResNet-18 with group normalization (11,173,962 weights) on CIFAR-10, without data augmentation."""

from download import load
from torch import Tensor, nn
from torch.utils.data import Dataset

CHANNELS_PER_GROUP = 32
MEAN = (0.491, 0.482, 0.447)
STD = (0.247, 0.243, 0.262)


def normalized_convolution(inputs: int, outputs: int, size: int, stride: int = 1) -> nn.Module:
    convolution = nn.Conv2d(inputs, outputs, size, stride, padding=size // 2, bias=False)
    nn.init.kaiming_normal_(convolution.weight, mode="fan_out", nonlinearity="relu")
    return nn.Sequential(convolution, nn.GroupNorm(outputs // CHANNELS_PER_GROUP, outputs))


class Block(nn.Module):
    def __init__(self, inputs: int, outputs: int, stride: int = 1) -> None:
        super().__init__()
        self.residual = nn.Sequential(
            normalized_convolution(inputs, outputs, 3, stride), nn.ReLU(), normalized_convolution(outputs, outputs, 3)
        )
        self.shortcut = nn.Identity() if stride == 1 else normalized_convolution(inputs, outputs, 1, stride)

    def forward(self, x: Tensor) -> Tensor:
        return (self.residual(x) + self.shortcut(x)).relu()


def model() -> nn.Module:
    layers = [normalized_convolution(3, 64, 3), nn.ReLU(), Block(64, 64), Block(64, 64)]
    for channels in (128, 256, 512):
        layers += [Block(channels // 2, channels, stride=2), Block(channels, channels)]
    return nn.Sequential(*layers, nn.AdaptiveAvgPool2d(1), nn.Flatten(), nn.Linear(512, 10))


def data() -> tuple[Dataset, Dataset]:
    from torchvision import transforms

    normalize = transforms.Compose([transforms.ToTensor(), transforms.Normalize(MEAN, STD)])
    return (
        load("CIFAR10", train=True, transform=normalize),
        load("CIFAR10", train=False, transform=normalize),
    )


def loss(model: nn.Module, batch: tuple[Tensor, Tensor]) -> Tensor:
    images, labels = batch
    return nn.functional.cross_entropy(model(images), labels)
