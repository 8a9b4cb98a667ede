"""The robust aggregators that have a weighted form. `weights` is `None` if all senders count equally."""

from __future__ import annotations

import torch
from torch import Tensor

from .aggregation import Aggregator
from .arrays import medianOf
from .state import State
from .worker import Worker


class WeightedAggregator(Aggregator):
    takesWeights = True


def weighted(vectors: Tensor, weights: Tensor | None) -> Tensor:
    return vectors if weights is None else weights[:, None, None] * vectors


def weightTolerance(vectors: Tensor) -> float:
    """Sums of weights that differ by less are a tie."""
    return len(vectors) * (1e-12 if vectors.dtype == torch.float64 else 1e-6)


def coordinateMedian(state: State, worker: Worker, vectors: Tensor, weights: Tensor | None) -> Tensor:
    if weights is None:
        return medianOf(vectors, 0)
    ordered, order = vectors.sort(dim=0)
    excess = weights[order].cumsum(0) - len(vectors) / 2
    low = (excess < -weightTolerance(vectors)).sum(0, keepdim=True)
    high = low + (excess.gather(0, low) <= weightTolerance(vectors))
    return (ordered.gather(0, low) + ordered.gather(0, high))[0] / 2


def majorityVote(state: State, worker: Worker, vectors: Tensor, weights: Tensor | None) -> Tensor:
    votes = weighted(vectors.sign(), weights).sum(0)
    return votes.sign() * (votes.abs() > weightTolerance(vectors))


def centeredClipping(
    state: State, worker: Worker, vectors: Tensor, weights: Tensor | None, radius: float, iterations: int, center: str
) -> Tensor:
    """Karimireddy and others, 2021."""
    if center == "previous" and "previous" not in state:
        state.previous = worker.zeros(state.shape)
    if center == "median":
        result = coordinateMedian(state, worker, vectors, weights)
    else:
        result = state.previous if center == "previous" else torch.zeros_like(vectors[0])
    for _ in range(int(iterations)):
        differences = vectors - result
        distances = torch.linalg.vector_norm(differences, dim=1, keepdim=True)
        isIgnored = ~distances.isfinite()
        clipped = ((radius / distances).clamp(max=1) * differences).masked_fill(isIgnored, 0)
        # Ignoring most of the vectors would hide that the run has diverged.
        hasDiverged = weighted(isIgnored.to(vectors.dtype), weights).mean(0) > 0.5
        result = (result + weighted(clipped, weights).mean(0)).masked_fill(hasDiverged, torch.nan)
    if center == "previous":
        state.previous = result.clone()
    return result


def weiszfeld(
    state: State, worker: Worker, vectors: Tensor, weights: Tensor | None, tolerance: float, maxIterations: int
) -> Tensor:
    """The geometric median, by Weiszfeld's iteration with the step of Vardi and Zhang."""
    rows = vectors[..., 0]
    masses = rows.new_ones(len(rows)) if weights is None else weights
    goal = len(vectors) * tolerance / (2 * (1 + tolerance))

    def measure(at: Tensor) -> tuple[bool, Tensor, Tensor, Tensor]:
        """Whether a point is accurate enough, the next point, the pull of each vector, and the sum of distances."""
        distances = torch.linalg.vector_norm(rows - at, dim=1)
        pulls = (masses / distances).masked_fill(distances == 0, 0)
        equal = (masses * (distances == 0)).sum()
        direction = pulls @ (rows - at)
        slope = torch.linalg.vector_norm(direction)
        following = at + (1 - (equal / slope).clamp(max=1)) / pulls.sum() * direction
        return bool(slope - equal <= goal), following, pulls, masses @ distances

    point = coordinateMedian(state, worker, vectors, weights)[:, 0]
    isFinite = torch.linalg.vector_norm(rows - point, dim=1).isfinite()
    rows, masses = rows[isFinite], masses[isFinite]
    tried = set()
    for _ in range(int(maxIterations)):
        isDone, following, pulls, total = measure(point)
        if isDone:
            break
        point = following
        nearest = int(pulls.argmax())
        if 2 * pulls[nearest] > pulls.sum() and nearest not in tried:  # convergence is slow next to a vector
            tried.add(nearest)
            isDone, following = measure(rows[nearest])[:2]
            if isDone or measure(following)[3] < total:
                point = rows[nearest].clone() if isDone else following
    return point
