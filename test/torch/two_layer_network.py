"""Reads two-layer networks as JSON, and prints the loss, gradient and, for real labels, Gauss-Newton trace of each."""

import json
import sys
from typing import Any

import torch

ACTIVATIONS = {"tanh": torch.tanh, "relu": torch.relu, "sigmoid": torch.sigmoid, "linear": torch.clone}


def evaluate(case: dict[str, Any]) -> list[float]:
    labels = torch.tensor(case["labels"], dtype=torch.float64)
    features = torch.tensor(case["features"], dtype=torch.float64).view(len(labels), -1)
    x = torch.tensor(case["x"], dtype=torch.float64, requires_grad=True)
    hidden, n_outputs = case["hidden"], case["nClasses"] or 1
    scale = hidden**-0.5 if case.get("parametrization") == "ntk" else 1
    total = len(labels) if case.get("reduction") == "sum" else 1

    sizes = [hidden * features.shape[1], n_outputs * hidden, n_outputs if case.get("intercept") else 0]
    inner, outer, intercept = x.split(sizes)
    inner, outer = inner.view(hidden, -1), outer.view(n_outputs, hidden)
    outputs = scale * ACTIVATIONS[case["activation"]](features @ inner.T) @ outer.T
    if case.get("intercept"):
        outputs = outputs + intercept

    if case["nClasses"]:
        fit = torch.nn.functional.cross_entropy(outputs, labels.long())
        traces = []
    else:
        fit = torch.nn.functional.mse_loss(outputs[:, 0], labels) / 2
        jacobian = torch.stack([torch.autograd.grad(output, x, retain_graph=True)[0] for output in outputs[:, 0]])
        traces = [total * (jacobian.T @ jacobian).trace().item() / len(labels)]
    loss = total * (fit + case["lambda"] * scale * inner.norm(dim=1) @ outer.norm(dim=0))
    return [loss.item(), *torch.autograd.grad(loss, x)[0].tolist(), *traces]


if __name__ == "__main__":
    print(json.dumps([evaluate(case) for case in json.load(sys.stdin)]))
