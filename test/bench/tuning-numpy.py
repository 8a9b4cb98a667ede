"""The work of `tuning.syncline --tune`: for three optimizers, 13 rates, and the two best ones on ten fresh seeds."""

import numpy as np

BATCH, STEPS = 32, 1_000
SAMPLES, FEATURES, CLASSES = 800, 49, 10
RATES = np.logspace(-4, 2, 13)

data = np.random.default_rng(1)
features = np.hstack([data.random((SAMPLES, FEATURES)), np.ones((SAMPLES, 1))])
targets = np.eye(CLASSES)[data.integers(CLASSES, size=SAMPLES)]


def softmax(scores: np.ndarray) -> np.ndarray:
    shares = np.exp(scores - scores.max(axis=-1, keepdims=True))
    return shares / shares.sum(axis=-1, keepdims=True)


def train(method: str, rate: float, seed: int) -> float:
    """Returns the final loss."""
    rng = np.random.default_rng(seed)
    weights, first, second = np.zeros((3, FEATURES + 1, CLASSES))
    for step in range(1, STEPS + 1):
        rows = rng.integers(SAMPLES, size=BATCH)
        batch = features[rows]
        direction = batch.T @ (softmax(batch @ weights) - targets[rows]) / BATCH
        if method == "momentum":
            direction = first = 0.9 * first + direction
        elif method == "adam":
            first = 0.9 * first + 0.1 * direction
            second = 0.999 * second + 0.001 * direction**2
            direction = first / (1 - 0.9**step) / (np.sqrt(second / (1 - 0.999**step)) + 1e-8)
        weights -= rate * direction
    return float(-np.log((softmax(features @ weights) * targets).sum(axis=1) + 1e-300).mean())


for method in ["sgd", "momentum", "adam"]:
    finalists = RATES[np.argsort([train(method, rate, 0) for rate in RATES])[:2]]
    print(method, min(np.mean([train(method, rate, seed) for seed in range(1, 11)]) for rate in finalists))
