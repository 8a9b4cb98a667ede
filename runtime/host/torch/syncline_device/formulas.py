"""Elementwise formulas such as `a0 - a1 * sign(a2)`. They are parsed, and never executed as code."""

from __future__ import annotations

import ast
import functools
import math
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import torch
from torch import Tensor

# Elements that are processed at once: on a CPU, intermediate results stay in the cache; on a GPU, they stay small.
CPU_CHUNK = 2**18
GPU_CHUNK = 2**24
# PyTorch refuses an `alpha` beyond the range of float32.
MAX_FACTOR = 1e30

SYMBOLS = {ast.Add: "+", ast.Sub: "-", ast.Mult: "*", ast.Div: "/", ast.Lt: "<"}


def as_numbers(comparison: Callable[..., Tensor]) -> Callable[..., Tensor]:
    return lambda *args: comparison(*args).to(args[0].dtype)


# These take Python numbers, and write to `out`.
ARITHMETIC: dict[str, Callable[..., Tensor]] = {
    "+": torch.add,
    "-": torch.sub,
    "*": torch.mul,
    "/": torch.div,
    "add scaled": lambda a, factor, b, out=None: torch.add(a, b, alpha=factor, out=out),
    "add square": lambda a, factor, b, out=None: torch.addcmul(a, b, b, value=factor, out=out),
    "add quotient": lambda a, factor, b, c, out=None: torch.addcdiv(a, b, c, value=factor, out=out),
}
# With the results of JavaScript for NaN, infinities and halves.
FUNCTIONS: dict[str, Callable[..., Tensor]] = {
    "abs": torch.abs,
    "floor": torch.floor,
    "ceil": torch.ceil,
    "sqrt": torch.sqrt,
    "log2": torch.log2,
    "log": torch.log,
    "exp": torch.exp,
    "sin": torch.sin,
    "cos": torch.cos,
    "tanh": torch.tanh,
    "square": torch.square,
    "negated": torch.neg,
    # MKL's `sqrt` is seven times slower if elements are 0, like the moments of unused weights. This rounds twice more.
    "fast sqrt": lambda a: a.rsqrt().reciprocal_() if a.is_cpu else a.sqrt(),
    "^": lambda a, b: torch.pow(a, b).masked_fill((a.abs() == 1) & ~b.isfinite(), math.nan),
    "sign": lambda a: torch.where(a.isnan(), a, a.sign()),
    "round": lambda a: a.floor() + (a - a.floor() >= 0.5),
    "min": lambda *args: functools.reduce(torch.minimum, args),
    "max": lambda *args: functools.reduce(torch.maximum, args),
    "clip": lambda a, low, high: a.maximum(low).minimum(high),
    "mod": lambda a, b: a - b * (a / b).floor(),
    "div": lambda a, b: (a / b).floor(),
    "if": lambda condition, a, b: torch.where(condition != 0, a, b),
    "not": as_numbers(torch.logical_not),
    "<": as_numbers(torch.lt),
    "<=": as_numbers(torch.le),
    ">": as_numbers(torch.gt),
    ">=": as_numbers(torch.ge),
    "==": as_numbers(torch.eq),
    "!=": as_numbers(torch.ne),
}

# A tree is the index of an operand (int), a number (float), or a tuple of a name and its arguments.
Tree = Any


@functools.cache
def parse(text: str) -> Tree:
    def tree_of(node: Any) -> Tree:
        if isinstance(node, ast.Name):
            return int(node.id[1:])
        if isinstance(node, ast.BinOp):
            return SYMBOLS[type(node.op)], tree_of(node.left), tree_of(node.right)
        if isinstance(node, ast.Compare):
            return SYMBOLS[type(node.ops[0])], tree_of(node.left), tree_of(node.comparators[0])
        if node.func.id == "apply":
            return node.args[0].value, *map(tree_of, node.args[1:])
        return node.func.id, *map(tree_of, node.args)

    return tree_of(ast.parse(text, mode="eval").body)


def is_call(tree: Tree, name: str) -> bool:
    return isinstance(tree, tuple) and tree[0] == name


def is_scaled(tree: Tree) -> bool:
    return is_call(tree, "*") and isinstance(tree[1], float) and abs(tree[1]) < MAX_FACTOR


def is_root_plus_number(tree: Tree) -> bool:
    """The divisor of Adam, AdaGrad and RMSProp."""
    return is_call(tree, "+") and is_call(tree[1], "sqrt") and isinstance(tree[2], float)


def bind(tree: Tree, operands: Sequence[Any]) -> Tree:
    """Inserts the numbers, and fuses the patterns for which PyTorch has one kernel."""
    if isinstance(tree, int):
        return tree if torch.is_tensor(operands[tree]) else float(operands[tree])
    name = tree[0]
    args = [bind(arg, operands) for arg in tree[1:]]
    if name == "if" and isinstance(args[0], float) and not isinstance(chosen := args[1 if args[0] else 2], float):
        return chosen
    if name == "/" and is_root_plus_number(args[1]):
        _, (_, radicand), epsilon = args[1]
        return name, args[0], ("+", ("fast sqrt", radicand), epsilon)
    if name in ("+", "-") and not isinstance(args[0], float):
        first, term = args
        sign = 1 if name == "+" else -1
        if is_scaled(term) and is_call(term[2], "square"):
            return "add square", first, sign * term[1], term[2][1]
        if is_scaled(term):
            return "add scaled", first, sign * term[1], term[2]
        if is_call(term, "/") and is_scaled(term[1]) and not isinstance(term[2], float):
            return "add quotient", first, sign * term[1][1], term[1][2], term[2]
    return name, *args


def evaluate(tree: Tree, chunk: dict[int, Tensor], out: Tensor | None = None) -> Any:
    """The result is `out` if the last operation can write there."""
    if not isinstance(tree, tuple):
        return chunk[tree] if isinstance(tree, int) else tree
    args = [evaluate(arg, chunk) for arg in tree[1:]]
    if tree[0] in ARITHMETIC:
        return ARITHMETIC[tree[0]](*args, out=out)
    like = next(iter(chunk.values()))
    return FUNCTIONS[tree[0]](*(like.new_full((), arg) if isinstance(arg, float) else arg for arg in args))


def chunks_of(*vectors: Tensor) -> Iterator[tuple[Tensor, ...]]:
    size = min(CPU_CHUNK * torch.get_num_threads(), GPU_CHUNK) if vectors[0].is_cpu else GPU_CHUNK
    return iter([vectors]) if len(vectors[0]) <= size else zip(*(vector.split(size) for vector in vectors))


def vectors_in(operands: Sequence[Any]) -> dict[int, Tensor]:
    return {index: operand for index, operand in enumerate(operands) if torch.is_tensor(operand)}


def assign(out: Tensor, text: str, operands: Sequence[Any]) -> None:
    tree = bind(parse(text), operands)
    vectors = vectors_in(operands)
    for target, *parts in chunks_of(out, *vectors.values()):
        value = evaluate(tree, dict(zip(vectors, parts)), target)
        if value is not target:
            target.copy_(value)


def total(text: str, operands: Sequence[Any]) -> float:
    tree = bind(parse(text), operands)
    vectors = vectors_in(operands)
    sums = [evaluate(tree, dict(zip(vectors, parts))).sum() for parts in chunks_of(*vectors.values())]
    return float(sum(torch.stack(sums).tolist()))
