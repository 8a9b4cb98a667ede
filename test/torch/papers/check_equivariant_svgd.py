"""Trains the models of examples/papers/symmetric-models.syncline with derivatives by hand and other random numbers.

With the argument `tune`, it prints the grid from which the step sizes were chosen.
"""

import itertools
import sys

import numpy as np
from networks import Adam, stein_direction
from stored import IS_EXHAUSTIVE, assert_same_mean, stored

STEPS = 400
BANDWIDTH = 0.5
BASE_VARIANCE = 9
RATES = [0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1]
METHODS = ["plain", "invariant", "equivariant"]
TURNS = np.array([np.linalg.matrix_power([[0.0, -1], [1, 0]], k) for k in range(4)])
Arrays = list[np.ndarray]


def start_network(inputs: int, outputs: int, random: np.random.Generator) -> Arrays:
    return [random.normal(size=(inputs, 16)), random.normal(size=16), 0.1 * random.normal(size=(16, outputs))]


def forward(weights: Arrays, inputs: np.ndarray) -> np.ndarray:
    return np.tanh(inputs @ weights[0] + weights[1]) @ weights[2]


def backward(weights: Arrays, inputs: np.ndarray, upstream: np.ndarray) -> tuple[Arrays, np.ndarray]:
    """Returns the gradients of sum(upstream * outputs) for the weights and for the inputs."""
    hidden = np.tanh(inputs @ weights[0] + weights[1])
    inner = upstream @ weights[2].T * (1 - hidden**2)
    return [inputs.T @ inner, inner.sum(0), hidden.T @ upstream], inner @ weights[0].T


def base_energy(points: np.ndarray) -> np.ndarray:
    return (points**2).sum(1, keepdims=True) / (2 * BASE_VARIANCE)


class Joint:
    """Two classes on two rings."""

    name = "joint"
    reset = 0.0
    shape = (32, 2)
    group = TURNS
    centers = np.vstack([TURNS @ [1.5, 0], TURNS @ [2, 2]])

    def __init__(self, is_invariant: bool, random: np.random.Generator) -> None:
        self.turns = TURNS if is_invariant else TURNS[:1]
        self.weights = start_network(2, 2, random)
        modes = random.integers(8, size=32)
        self.data = self.centers[modes] + 0.5 * random.normal(size=(32, 2))
        self.labels = np.eye(2)[modes // 4]

    def density(self, points: np.ndarray) -> np.ndarray:
        return np.exp(forward(self.weights, points @ self.turns).mean(0) - base_energy(points))

    def gradients(self, particles: np.ndarray) -> tuple[Arrays, np.ndarray]:
        """Returns the gradient of the weights, and the network's part of the particles' scores."""
        density = self.density(particles)
        upstream = np.vstack([density / density.sum(1, keepdims=True), -self.labels]) / (32 * len(self.turns))
        copies = np.vstack([particles, self.data]) @ self.turns
        gradient, pull = backward(self.weights, copies.reshape(-1, 2), np.tile(upstream, (len(self.turns), 1)))
        return gradient, 32 * (pull.reshape(copies.shape) @ self.turns.transpose(0, 2, 1)).sum(0)[:32]

    def metrics(self) -> dict[str, float]:
        grid = np.array(list(itertools.product(np.linspace(-7.75, 7.75, 32), repeat=2)))
        true = np.exp(-2 * ((grid[:, None] - self.centers) ** 2).sum(2)).reshape(-1, 2, 4).sum(2)
        true /= true.sum()
        model = self.density(grid)
        return {
            "divergence": (true * np.log(true * model.sum() / model)).sum(),
            "accuracy": true[np.arange(len(grid)), model.argmax(1)].sum(),
        }


class Bodies:
    """Four particles with a double-well potential."""

    name = "bodies"
    reset = 0.03
    shape = (16, 8)
    group = np.array([np.kron(order, turn) for order in itertools.permutations(np.eye(4)) for turn in TURNS])
    pairs = np.array([a - b for a, b in itertools.combinations(np.eye(4), 2)])
    data = np.loadtxt("examples/data/dw4-train.csv", delimiter=",", skiprows=1)[:, :8]
    test = np.loadtxt("examples/data/dw4-test.csv", delimiter=",", skiprows=1)

    def __init__(self, is_invariant: bool, random: np.random.Generator) -> None:
        self.is_invariant = is_invariant
        self.weights = start_network(1 if is_invariant else 8, 1, random)
        self.moved = self.test[:, :8] + 0.5 * random.normal(size=(128, 8))

    def inputs(self, points: np.ndarray) -> np.ndarray:
        if not self.is_invariant:
            return points / 4
        return np.linalg.norm(self.pairs @ points.reshape(-1, 4, 2), axis=2).reshape(-1, 1) - 4

    def energy(self, points: np.ndarray) -> np.ndarray:
        return forward(self.weights, self.inputs(points)).reshape(len(points), -1).sum(1) + base_energy(points)[:, 0]

    def gradients(self, particles: np.ndarray) -> tuple[Arrays, np.ndarray]:
        inputs = self.inputs(np.vstack([particles, self.data]))
        upstream = np.repeat([-1 / 16, 1 / 32, 1 / 32], len(inputs) // 3)[:, None]
        gradient, pull = backward(self.weights, inputs, upstream)
        if not self.is_invariant:
            return gradient, 16 * pull[:16] / 4
        forces = (pull / (inputs + 4)).reshape(-1, 6, 1)[:16] * (self.pairs @ particles.reshape(-1, 4, 2))
        return gradient, 16 * (self.pairs.T @ forces).reshape(self.shape)

    def metrics(self) -> dict[str, float]:
        learned = self.energy(self.test[:, :8])
        return {
            "separation": (learned < self.energy(self.moved)).mean(),
            "correlation": np.corrcoef(learned, self.test[:, 8])[0, 1],
        }


def train(task: type[Joint | Bodies], method: str, settings: tuple[float, ...], seed: int) -> dict[str, float]:
    lr, move, reset = settings
    random = np.random.default_rng(seed)
    model = task(method != "plain", random)
    group = task.group if method == "equivariant" else task.group[:1]
    particles = 2 * random.normal(size=task.shape)
    adam = Adam(model.weights, lr)
    # A `measure` line reads the weights before the last update.
    for _ in range(STEPS - 1):
        gradient, pull = model.gradients(particles)
        adam.step(gradient)
        particles += move * stein_direction(particles, pull - particles / BASE_VARIANCE, group, BANDWIDTH)
        particles = np.where(random.random((len(particles), 1)) < reset, 2 * random.normal(size=task.shape), particles)
    return model.metrics()


def tune(task: type[Joint | Bodies], method: str) -> None:
    for settings in itertools.product(RATES[:-1], RATES[1:], [task.reset]):
        runs = [list(train(task, method, settings, seed).values()) for seed in range(3)]
        print(task.name, method, *settings, *np.mean(runs, axis=0).round(3))


def check(task: type[Joint | Bodies], method: str) -> None:
    def column(name: str) -> np.ndarray:
        return stored("equivariant-svgd", f"papers/symmetric-models:{task.name}", name, method=method)

    settings = tuple(column(name)[0] for name in ["lr", "move", "reset"])
    runs = [train(task, method, settings, 10 + seed) for seed in range(20 if IS_EXHAUSTIVE else 3)]
    for name in runs[0]:
        assert_same_mean(f"{task.name}, {method}, {name}", column(name), np.array([run[name] for run in runs]))


for case in itertools.product([Joint, Bodies], METHODS if IS_EXHAUSTIVE else METHODS[2:]):
    (tune if "tune" in sys.argv else check)(*case)
