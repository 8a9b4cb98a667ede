"""WideResNet-28-10 (Zagoruyko and Komodakis, 2016; 36,536,884 weights) on CIFAR-100, with random crops and flips."""

from download import load
from torch import Tensor, nn
from torch.utils.data import Dataset

BLOCKS_PER_STAGE = 4
WIDTH = 10


class Block(nn.Module):
    """A pre-activation residual block."""

    def __init__(self, inputs: int, outputs: int, stride: int) -> None:
        super().__init__()
        self.activate = nn.Sequential(nn.BatchNorm2d(inputs), nn.ReLU())
        self.residual = nn.Sequential(
            nn.Conv2d(inputs, outputs, 3, stride, padding=1, bias=False),
            nn.BatchNorm2d(outputs),
            nn.ReLU(),
            nn.Conv2d(outputs, outputs, 3, padding=1, bias=False),
        )
        self.project = nn.Conv2d(inputs, outputs, 1, stride, bias=False) if inputs != outputs else None

    def forward(self, x: Tensor) -> Tensor:
        activated = self.activate(x)
        return self.residual(activated) + (x if self.project is None else self.project(activated))


def model() -> nn.Module:
    channels = 16
    layers = nn.Sequential(nn.Conv2d(3, channels, 3, padding=1, bias=False))
    for outputs, stride in [(16 * WIDTH, 1), (32 * WIDTH, 2), (64 * WIDTH, 2)]:
        for block in range(BLOCKS_PER_STAGE):
            layers.append(Block(channels, outputs, stride if block == 0 else 1))
            channels = outputs
    layers.extend([nn.BatchNorm2d(channels), nn.ReLU(), nn.AdaptiveAvgPool2d(1), nn.Flatten()])
    layers.append(nn.Linear(channels, 100))
    for module in layers.modules():
        if isinstance(module, nn.Conv2d):
            nn.init.kaiming_normal_(module.weight, nonlinearity="relu")
    return layers


def data() -> tuple[Dataset, Dataset]:
    from torchvision import transforms

    normalize = [transforms.ToTensor(), transforms.Normalize((0.507, 0.487, 0.441), (0.267, 0.256, 0.276))]
    augment = [transforms.RandomCrop(32, padding=4, padding_mode="reflect"), transforms.RandomHorizontalFlip()]
    return (
        load("CIFAR100", train=True, transform=transforms.Compose(augment + normalize)),
        load("CIFAR100", train=False, transform=transforms.Compose(normalize)),
    )


def loss(model: nn.Module, batch: tuple[Tensor, Tensor]) -> Tensor:
    images, labels = batch
    return nn.functional.cross_entropy(model(images), labels)
