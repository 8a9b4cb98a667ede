"""Evaluates calls of torch.optim for torch-optim.test.ts, which sends and receives JSON."""

import inspect
import json
import sys
from unittest import mock

import torch
from torch.optim import lr_scheduler


def signatures() -> dict[str, dict[str, list]]:
    """Returns the names and defaults of each class, without its first parameter."""
    result = {}
    for module in (torch.optim, lr_scheduler):
        for name in set(module.__all__) - {"Optimizer", "LRScheduler"}:
            value = getattr(module, name)
            if not inspect.isclass(value):
                continue
            result[name] = {"positional": [], "keywordOnly": []}
            for param in list(inspect.signature(value).parameters.values())[1:]:
                group = "keywordOnly" if param.kind == param.KEYWORD_ONLY else "positional"
                default = "required" if param.default is param.empty else param.default
                result[name][group].append([param.name, default])
    return result


def train(case: dict[str, str], start: list[float], n_steps: int) -> list[list[float]]:
    """Returns the weights after each step."""
    model = torch.nn.Linear(2, 3, bias=False, dtype=torch.float64)
    model.weight.data = torch.tensor(start, dtype=torch.float64).reshape(3, 2)
    scope = {"torch": torch, "model": model}
    optimizer = scope["optimizer"] = eval(case["optimizer"], scope)
    scheduler = eval(case.get("scheduler", "None"), scope)
    history = []
    for _ in range(n_steps):
        optimizer.zero_grad()
        (model.weight**2 + torch.sin(model.weight)).sum().backward()
        optimizer.step()
        if scheduler:
            scheduler.step()
        history.append(model.weight.flatten().tolist())
    return history


def main() -> None:
    request = json.load(sys.stdin)
    # NAdam keeps the product of its momenta in the default type.
    torch.set_default_dtype(torch.float64)
    # Muon orthogonalizes in bfloat16, whose rounding errors would hide a wrong argument.
    with mock.patch.object(torch.Tensor, "bfloat16", torch.Tensor.clone):
        histories = [train(case, request["start"], request["nSteps"]) for case in request["cases"]]
    print(json.dumps({"signatures": signatures(), "histories": histories}))


if __name__ == "__main__":
    main()
