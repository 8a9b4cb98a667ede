"""Downloads the data of these experiments into `data/`: `python download.py [FashionMNIST] [CIFAR10] [CIFAR100]`."""

import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

FOLDER = Path(__file__).parent / "data"
NAMES = ("FashionMNIST", "CIFAR10", "CIFAR100")


def load(name: str, train: bool, transform: Callable | None = None) -> Any:
    """Returns the torchvision dataset `name` from `data/`. It never starts a download."""
    from torchvision import datasets

    try:
        return getattr(datasets, name)(FOLDER, train=train, transform=transform)
    except RuntimeError:
        command = f"python download.py {name}"
        raise FileNotFoundError(f"{name} is missing or incomplete; run `{command}` in {FOLDER.parent}") from None


def main(names: list[str]) -> None:
    if not set(names) <= set(NAMES):
        sys.exit(__doc__)
    from torchvision import datasets

    for name in names or NAMES:
        getattr(datasets, name)(FOLDER, download=True)


if __name__ == "__main__":
    main(sys.argv[1:])
