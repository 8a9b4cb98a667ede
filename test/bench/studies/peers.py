"""Vectorized NumPy for each study of this folder.

`peers.py FOLDER` writes the data of both sides: the handwritten digits of scikit-learn (E. Alpaydin and C. Kaynak,
UCI Machine Learning Repository). `peers.py FOLDER NAME FACTOR` runs a study with FACTOR times its steps, and prints the
CPU time of the process in s. Each run keeps a curve of 20 losses; with a target, it computes the loss after every step.
"""

import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import numpy as np

Array = np.ndarray
# Takes a step at each iteration, and yields a function that computes the full loss.
Training = Iterator[Callable[[], float]]

FOLDER = Path(sys.argv[1])
if len(sys.argv) == 2:
    from sklearn.datasets import load_digits

    pixels, digits = load_digits(return_X_y=True)
    np.save(FOLDER / "x.npy", pixels / 16)
    np.save(FOLDER / "y.npy", digits)
    np.save(FOLDER / "odd.npy", digits % 2)
    sys.exit()

FACTOR = int(sys.argv[3])
FEATURES = np.load(FOLDER / "x.npy")
LABELS = np.load(FOLDER / "y.npy")
N = len(LABELS)
WITH_BIAS = np.hstack([FEATURES, np.ones((N, 1))])
TARGETS = np.eye(10)[LABELS]
rng = np.random.default_rng(0)


def softmax(scores: Array) -> Array:
    powers = np.exp(scores - scores.max(-1, keepdims=True))
    return powers / powers.sum(-1, keepdims=True)


def cross_entropy(scores: Array) -> float:
    return -np.log(softmax(scores)[np.arange(N), LABELS]).mean()


def gradients(w: Array, workers: int, batch: int) -> Array:
    rows = rng.integers(N, size=(workers, batch))
    batches = WITH_BIAS[rows]
    return batches.transpose(0, 2, 1) @ (softmax(batches @ w) - TARGETS[rows]) / batch


def for_steps(training: Training, steps: int) -> list[float]:
    count = FACTOR * steps
    return [loss() for step, loss in zip(range(1, count + 1), training, strict=False) if step % (count // 20) == 0]


def until(training: Training, target: float, steps: int) -> bool:
    return any(loss() <= target for _, loss in zip(range(FACTOR * steps), training, strict=False))


def sgd(lr: float, workers: int, combine: Callable[[Array], Array] = lambda g: g.mean(0)) -> Training:
    w = np.zeros((65, 10))
    while True:
        w[:] -= lr * combine(gradients(w, workers, 16).reshape(workers, -1)).reshape(w.shape)
        yield lambda: cross_entropy(WITH_BIAS @ w)


def top_k(k: int) -> Callable[[Array], Array]:
    error = np.zeros((16, 650))
    rows = np.arange(16)[:, None]

    def combine(g: Array) -> Array:
        error[:] += g
        top = np.argpartition(-abs(error), k)[:, :k]
        sent = np.zeros_like(error)
        sent[rows, top] = error[rows, top]
        error[:] -= sent
        return sent.mean(0)

    return combine


def attacked(aggregate: Callable[[Array], Array]) -> Callable[[Array], Array]:
    def combine(g: Array) -> Array:
        g[:4] *= -1
        return aggregate(g)

    return combine


def krum(g: Array) -> Array:
    norms = (g * g).sum(1)
    return g[np.sort(norms + norms[:, None] - 2 * g @ g.T)[:, 1:15].sum(1).argmin()]


def local_adam(lr: float) -> Training:
    w, m, v = np.zeros((3, 8, 65, 10))
    for step in range(1, sys.maxsize):
        g = gradients(w, 8, 16)
        m = 0.9 * m + 0.1 * g
        v = 0.99 * v + 0.01 * g**2
        w[:] -= lr * m / (np.sqrt(v) + 1e-8)
        if step % 4 == 0:
            w[:] = w.mean(0)
        yield lambda: cross_entropy(WITH_BIAS @ w.mean(0))


def ring(n: int) -> Array:
    return np.roll(np.eye(n), 1, 0) + np.roll(np.eye(n), -1, 0)


def gossip(edges: Array) -> Training:
    mixing = (edges + np.eye(64)) / (edges[0].sum() + 1)
    w = np.zeros((64, 65, 10))
    while True:
        np.matmul(mixing, (w - 0.3 * gradients(w, 64, 8)).reshape(64, -1), out=w.reshape(64, -1))
        yield lambda: cross_entropy(WITH_BIAS @ w.mean(0))


def relu_network(lr: float, width: int, batch: int) -> Training:
    first = rng.normal(size=(64, width)) / 8
    second = rng.normal(size=(width, 10)) / np.sqrt(width)
    moments = [np.zeros((2, *w.shape)) for w in (first, second)]
    for step in range(1, sys.maxsize):
        rows = rng.integers(N, size=batch)
        hidden = np.maximum(FEATURES[rows] @ first, 0)
        errors = (softmax(hidden @ second) - TARGETS[rows]) / batch
        both = (FEATURES[rows].T @ (errors @ second.T * (hidden > 0)), hidden.T @ errors)
        for w, g, (m, v) in zip((first, second), both, moments, strict=True):
            m[:] += 0.1 * (g - m)
            v[:] += 0.001 * (g * g - v)
            w[:] -= lr * m / (1 - 0.9**step) / (np.sqrt(v / (1 - 0.999**step)) + 1e-8)
        yield lambda: cross_entropy(np.maximum(FEATURES @ first, 0) @ second)


def tanh_network(lr: float) -> Training:
    first = 0.1 * rng.normal(size=(64, 32))
    second = np.zeros((32, 10))
    while True:
        rows = rng.integers(N, size=128)
        hidden = np.tanh(FEATURES[rows] @ first)
        errors = (softmax(hidden @ second) - TARGETS[rows]) / 128
        first[:] -= lr * FEATURES[rows].T @ (errors @ second.T * (1 - hidden * hidden))
        second[:] -= lr * hidden.T @ errors
        yield lambda: cross_entropy(np.tanh(FEATURES @ first) @ second)


def logistic(lr: float) -> Training:
    signed = FEATURES * (2 * (LABELS % 2) - 1)[:, None]
    w = np.zeros(64)
    while True:
        batch = signed[rng.integers(N, size=512)]
        w[:] -= lr * (-1 / (1 + np.exp(batch @ w)) @ batch / 512 + 0.002 * w / (1 + w * w) ** 2)
        yield lambda: np.log1p(np.exp(-signed @ w)).mean() + 0.001 * (w * w / (1 + w * w)).sum()


TORUS = np.kron(ring(8), np.eye(8)) + np.kron(np.eye(8), ring(8))
AGGREGATORS = [lambda g: np.median(g, 0), lambda g: np.sort(g, 0)[4:-4].mean(0), krum]
STUDIES: dict[str, Callable[[], object]] = {
    "gossip": lambda: [for_steps(gossip(edges), 600) for edges in (ring(64), TORUS)],
    "robust": lambda: [for_steps(sgd(0.5, 20, attacked(rule)), 600) for rule in AGGREGATORS],
    "optimizer": lambda: [for_steps(local_adam(lr), 1000) for lr in 2 * [0.003, 0.01, 0.03]],
    "mlp": lambda: [for_steps(relu_network(lr, 128, 128), 600) for lr in (0.001, 0.003, 0.01)],
    "top-k": lambda: [for_steps(sgd(0.5, 16, top_k(k)), 1000) for k in (6, 32, 65)],
    "until": lambda: [until(sgd(lr, 4), 0.2, 2000) for lr in 3 * [0.25, 0.5, 1, 2]],
    "until-long": lambda: until(sgd(0.5, 4), 0.06, 10_000),
    "until-mlp": lambda: until(relu_network(0.001, 32, 32), 0.08, 10_000),
    "written-logistic": lambda: [for_steps(logistic(lr), 1000) for lr in (0.1, 0.3, 1)],
    "written-mlp": lambda: [for_steps(tanh_network(lr), 200) for lr in (0.1, 0.3)],
}

STUDIES[sys.argv[2]]()
print(time.process_time())
