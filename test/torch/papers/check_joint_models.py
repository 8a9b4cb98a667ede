"""Trains the models of examples/papers/joint-models.syncline with derivatives by hand and other random numbers.

With the argument `tune`, it prints the grid from which the step sizes were chosen.
"""

import functools
import itertools
import sys
from collections.abc import Callable

import numpy as np
from networks import Adam, Samples, dataset, softmax, stein_direction
from stored import IS_EXHAUSTIVE, assert_same_mean, stored

METHODS = ["plain", "invariant", "equivariant", "conditional"]
RATES = [0.0003, 0.001, 0.003, 0.01, 0.03, 0.1, 0.3]
LEVELS = np.arange(17) / 5 - 1.6
NEURONS = 16
Arrays = list[np.ndarray]


def copies(rows: np.ndarray, group: np.ndarray) -> np.ndarray:
    return (rows @ group).reshape(-1, rows.shape[1])


class Network:
    """One hidden layer, averaged over a group, and added to the logarithm of a normal density."""

    def __init__(self, group: np.ndarray, outputs: int, spread: float, random: np.random.Generator) -> None:
        self.group = group
        self.spread = spread
        self.weights = [
            spread * random.normal(size=(NEURONS, group.shape[1])),
            spread * random.normal(size=NEURONS),
            0.1 * random.normal(size=(NEURONS, outputs)),
        ]

    def forward(self, points: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
        """Returns the logits and the hidden activations."""
        inner, biases, outer = self.weights
        hidden = np.tanh((points @ copies(inner, self.group).T).reshape(len(points), -1, NEURONS) + biases)
        return hidden.mean(1) @ outer - (points**2).sum(1, keepdims=True) / (2 * self.spread**2), hidden

    def backward(self, points: np.ndarray, weigh: Callable[[np.ndarray], np.ndarray]) -> tuple[Arrays, np.ndarray]:
        """Returns the gradients of the weighted mean logit for the weights, and the score of each point."""
        logits, hidden = self.forward(points)
        upstream = weigh(logits)
        errors = (upstream @ self.weights[2].T)[:, None] * (1 - hidden**2) / len(self.group)
        gradients = [
            (errors.transpose(1, 2, 0) @ points @ self.group.transpose(0, 2, 1)).sum(0),
            errors.sum((0, 1)),
            hidden.mean(1).T @ upstream,
        ]
        scores = errors.reshape(len(points), -1) @ copies(self.weights[0], self.group) - points / self.spread**2
        return [gradient / upstream.sum() for gradient in gradients], scores


@functools.cache
def five_digits() -> Samples:
    images, labels = dataset("digits")[0]
    return images[labels < 5], labels[labels < 5]


class Images:
    name = "images"
    group = np.array([np.rot90(np.eye(49).reshape(-1, 7, 7), k, (1, 2)).reshape(-1, 49) for k in range(4)])
    outputs = 5
    particles = 16
    spread = 0.3
    bandwidth = 1.0
    steps = 300
    moves = (0.0001, *RATES[:-1])

    def __init__(self, random: np.random.Generator) -> None:
        images, labels = five_digits()
        is_known = np.arange(len(labels)) % 4 == 0
        self.random = random
        self.data = self.turned(images[is_known])
        self.targets = np.eye(5)[labels[is_known]]
        self.test = self.turned(images[~is_known])
        self.test_labels = labels[~is_known]

    def turned(self, images: np.ndarray) -> np.ndarray:
        return np.array([image @ self.group[k % 4] for k, image in enumerate(images)])

    def conditional_normalizer(self, network: Network) -> Arrays:
        return network.backward(self.data, softmax)[0]

    def metrics(self, network: Network) -> dict[str, float]:
        logits = network.forward(self.test)[0]
        shuffled = network.forward(self.test[:, self.random.permutation(49)])[0]
        return {
            "accuracy": np.mean(logits.argmax(1) == self.test_labels),
            "separation": np.mean(np.logaddexp.reduce(logits, 1) > np.logaddexp.reduce(shuffled, 1)),
        }


def wave(points: np.ndarray) -> np.ndarray:
    return np.cos(1.5 * np.linalg.norm(points, axis=1))


def with_each_level(points: np.ndarray) -> np.ndarray:
    return np.column_stack([np.repeat(points, len(LEVELS), 0), np.tile(LEVELS, len(points))])


def over_levels(logits: np.ndarray) -> np.ndarray:
    return softmax(logits.reshape(-1, len(LEVELS)))


class Regression:
    name = "regression"
    group = np.array([np.linalg.matrix_power([[0.0, 1, 0], [-1, 0, 0], [0, 0, 1]], k) for k in range(4)])
    outputs = 1
    particles = 32
    spread = 1.0
    bandwidth = 0.5
    steps = 400
    moves = tuple(RATES)

    def __init__(self, random: np.random.Generator) -> None:
        points = random.normal(size=(32, 2))
        self.test = random.normal(size=(200, 2))
        self.data = np.column_stack([points, wave(points) + 0.2 * random.normal(size=32)])
        self.targets = np.ones((32, 1))

    def conditional_normalizer(self, network: Network) -> Arrays:
        return network.backward(with_each_level(self.data[:, :2]), lambda logits: over_levels(logits).reshape(-1, 1))[0]

    def metrics(self, network: Network) -> dict[str, float]:
        predicted = over_levels(network.forward(with_each_level(self.test))[0]) @ LEVELS
        return {"explained": 1 - np.mean((predicted - wave(self.test)) ** 2) / wave(self.test).var()}


def train(kind: type[Images | Regression], method: str, lr: float, move: float, seed: int) -> dict[str, float]:
    random = np.random.default_rng(seed)
    shape = (kind.particles, kind.group.shape[1])
    particles = kind.spread * random.normal(size=shape)
    network = Network(kind.group[:1] if method == "plain" else kind.group, kind.outputs, kind.spread, random)
    task = kind(random)
    group = kind.group if method == "equivariant" else kind.group[:1]
    adam = Adam(network.weights, lr)
    for _ in range(kind.steps):
        if method == "conditional":
            of_model = task.conditional_normalizer(network)
        else:
            of_model, scores = network.backward(particles, softmax)
            particles += move * stein_direction(particles, scores, group, kind.bandwidth)
            is_reset = random.random((kind.particles, 1)) < 0.02
            particles = np.where(is_reset, kind.spread * random.normal(size=shape), particles)
        of_data = network.backward(task.data, lambda _: task.targets)[0]
        adam.step([model - data for model, data in zip(of_model, of_data)])
    return task.metrics(network)


def tune(kind: type[Images | Regression], method: str) -> None:
    for lr, move in itertools.product(RATES, kind.moves[:1] if method == "conditional" else kind.moves):
        runs = [list(train(kind, method, lr, move, seed).values()) for seed in range(2)]
        print(kind.name, method, lr, move, *np.mean(runs, axis=0).round(3))


def check(kind: type[Images | Regression], method: str) -> None:
    def column(name: str) -> np.ndarray:
        return stored("equivariant-svgd", f"papers/joint-models:{kind.name}", name, method=method)

    seeds = range(10, 30 if IS_EXHAUSTIVE else 20)
    runs = [train(kind, method, column("lr")[0], column("move")[0], seed) for seed in seeds]
    for name in runs[0]:
        assert_same_mean(f"{kind.name}, {method}, {name}", column(name), np.array([run[name] for run in runs]))


for case in itertools.product([Images, Regression], METHODS if IS_EXHAUSTIVE else ["equivariant"]):
    (tune if "tune" in sys.argv else check)(*case)
