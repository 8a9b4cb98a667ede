"""Averages a user's loss, gradient and metrics over several batches. Exported training scripts include this code."""

from __future__ import annotations

import copy
import math
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import torch
from syncline_data import UsageError

LABEL_KEYS = ("labels", "label", "targets", "target", "y")


def label_key(batch: Any) -> Any:
    """The index or key of the labels in a sample or a batch; `None` if it has none."""
    if isinstance(batch, Mapping):
        return next((key for key in LABEL_KEYS if key in batch), None)
    return 1 if isinstance(batch, (list, tuple)) and len(batch) > 1 else None


def labels_in(batch: Any) -> Any:
    key = label_key(batch)
    return batch[key] if key is not None and torch.is_tensor(batch[key]) else None


def with_item(container: Any, key: Any, value: Any) -> Any:
    changed = list(container) if isinstance(container, tuple) else copy.copy(container)
    changed[key] = value
    return type(container)(*changed) if hasattr(container, "_fields") else changed


def with_labels(batch: Any, labels: Sequence[float]) -> Any:
    old = labels_in(batch)
    return with_item(batch, label_key(batch), torch.tensor(labels, dtype=torch.float64).view(old.shape).to(old))


def scores_in(output: Any) -> Any:
    """The tensor that a model returns, or its `logits`."""
    if isinstance(output, Mapping):
        output = output.get("logits")
    elif isinstance(output, (list, tuple)) and output:
        output = output[0]
    return output if torch.is_tensor(output) else None


def with_scores(output: Any, scores: Any) -> Any:
    """A copy of the output of a model in which `scores_in` finds these scores."""
    if torch.is_tensor(output):
        return scores
    return with_item(output, "logits" if isinstance(output, Mapping) else 0, scores)


class CrossEntropyCalls(torch.overrides.TorchFunctionMode):
    """Records the calls of `cross_entropy` and `nll_loss`, which tell what a loss classifies and averages over."""

    def __init__(self) -> None:
        self.calls: list[dict[str, Any]] = []

    def __torch_function__(self, func: Any, types: Any, args: Any = (), kwargs: Any = None) -> Any:
        if func is torch.nn.functional.cross_entropy or func is torch.nn.functional.nll_loss:
            self.calls.append({**dict(zip(("input", "target"), args)), **(kwargs or {})})
        return func(*args, **(kwargs or {}))

    def denominator(self) -> float | None:
        """The number of targets that are not ignored, or the sum of their class weights, if all calls agree."""
        found = set()
        for call in self.calls:
            target = call["target"]
            if call["reduction"] != "mean" or target.is_floating_point():
                return None
            is_counted = target != call["ignore_index"]
            found.add(float((is_counted if call["weight"] is None else call["weight"][target[is_counted]]).sum()))
        return found.pop() if len(found) == 1 else None


class Loss:
    """The functions `loss`, `loss_weight` and `metrics` of a user's module. Batches come with their sample counts."""

    def __init__(self, module: Any) -> None:
        self.module = module

    def __call__(self, model: Any, batch: Any) -> Any:
        loss = self.module.loss(model, batch)
        if torch.is_tensor(loss) and loss.numel() == 1:
            return loss
        found = f"a tensor of shape {list(loss.shape)}" if torch.is_tensor(loss) else f"a `{type(loss).__name__}`"
        raise UsageError(f"`loss` returned {found}", "return the mean over the batch as a scalar tensor", "loss")

    def metrics(self, model: Any, batch: Any) -> dict[str, float]:
        function: Any = getattr(self.module, "metrics", None)
        found = function(model, batch) if callable(function) else {}
        if isinstance(found, Mapping) and all(str(name).isidentifier() and str(name).isascii() for name in found):
            return {name: float(value) for name, value in found.items()}
        hint = 'return a dictionary such as `{"top5": 0.9}`, whose keys have only letters, digits and underscores'
        raise UsageError(f"`metrics` returned `{str(found)[:60]}`", hint, "metrics")

    def with_weight(self, model: Any, batch: Any, count: int) -> tuple[Any, float, CrossEntropyCalls]:
        """The loss of a batch, and its weight in a mean over batches: its tokens without padding, or its samples."""
        recorded = CrossEntropyCalls()
        with recorded:
            loss = self(model, batch)
        function = getattr(self.module, "loss_weight", None)
        weight = float(function(batch)) if callable(function) else recorded.denominator()
        return loss, count if weight is None else weight, recorded

    def accumulate(self, model: Any, batches: Iterable[tuple[Any, int]]) -> float:
        """The loss of all batches as one. Unless gradients are disabled, its gradient is left in the parameters."""
        model.zero_grad(set_to_none=True)
        total = 0.0
        total_weight = 0.0
        for batch, count in batches:
            loss, weight, _ = self.with_weight(model, batch, count)
            if weight == 0:
                continue
            if torch.is_grad_enabled():
                (weight * loss).backward()
            total += weight * loss.item()
            total_weight += weight
        for parameter in model.parameters():
            if parameter.grad is not None:
                parameter.grad /= total_weight
        return total / total_weight if total_weight else math.nan

    def evaluate(self, model: Any, batches: Iterable[tuple[Any, int]]) -> dict[str, float]:
        """`loss`, the user's metrics, and `accuracy` for a classifier."""
        sums = {"loss": 0.0}
        weights = {"loss": 0.0}
        with torch.no_grad():
            for batch, count in batches:
                for name, (value, weight) in self.evaluate_batch(model, batch, count).items():
                    sums[name] = sums.get(name, 0.0) + (value * weight if weight else 0.0)
                    weights[name] = weights.get(name, 0.0) + weight
        return {name: value / weights[name] if weights[name] else math.nan for name, value in sums.items()}

    def evaluate_batch(self, model: Any, batch: Any, count: int) -> dict[str, tuple[float, float]]:
        outputs: list[Any] = []
        is_hookable = not isinstance(model, torch.jit.ScriptModule)
        hook = model.register_forward_hook(lambda *given: outputs.append(given[2])) if is_hookable else None
        try:
            loss, weight, recorded = self.with_weight(model, batch, count)
        finally:
            if hook:
                hook.remove()
        found: dict[str, tuple[float, float]] = {}
        labels = labels_in(batch)
        if labels is not None and labels.dim() == 1 and not labels.is_floating_point():
            scores = self.class_scores(model, batch, scores_in(outputs[0]) if outputs else None, recorded)
            if scores is not None:
                labels = labels.to(scores.device)
                is_counted = labels != recorded.calls[0]["ignore_index"] if recorded.calls else labels >= 0
                n_counted = int(is_counted.sum())
                n_right = int(((scores.argmax(1) == labels) & is_counted).sum())
                found["accuracy"] = (n_right / max(1, n_counted), n_counted)
        found.update({name: (value, count) for name, value in self.metrics(model, batch).items()})
        return {**found, "loss": (loss.item(), weight)}

    def class_scores(self, model: Any, batch: Any, output: Any, recorded: CrossEntropyCalls) -> Any:
        """The scores with which the loss predicts the labels; `None` if it does something else."""
        labels = labels_in(batch)
        for call in recorded.calls:
            if call["target"].shape == labels.shape and call["target"].tolist() == labels.tolist():
                return output if output is not None and output.shape == call["input"].shape else call["input"]
        if output is None or output.dim() != 2 or output.shape[1] < 2 or len(output) != len(labels):
            return None
        if any(not call["target"].is_floating_point() for call in recorded.calls):
            return None
        return output if self.rewards_labels(model, batch, output) else None

    def rewards_labels(self, model: Any, batch: Any, output: Any) -> bool:
        """Whether the loss is lower for an output that points to the labels than for one that points elsewhere."""
        labels = labels_in(batch).long().to(output.device)
        n_classes = output.shape[1]
        if labels.min() < 0 or labels.max() >= n_classes:
            return False

        def loss_for(predicted: Any, given: Any) -> float:
            scores = torch.full_like(output, 0.1 / n_classes).scatter(1, predicted[:, None], 0.9)
            with model.register_forward_hook(lambda *call: with_scores(call[2], scores)), torch.random.fork_rng([]):
                return float(self(model, with_labels(batch, given.tolist())))

        # Swapping the roles cancels every term that depends only on the output, or only on the labels.
        others = (labels == 0).long()
        right = loss_for(labels, labels) + loss_for(others, others)
        wrong = loss_for(labels, others) + loss_for(others, labels)
        return wrong - right > 1e-4 * abs(wrong)
