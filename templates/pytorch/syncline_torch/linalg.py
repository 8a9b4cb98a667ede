"""Matrix decompositions, with the conventions of the simulation."""

from __future__ import annotations

from typing import Any

import torch
from torch import Tensor


def orthonormal(v: Tensor, passes: int = 1) -> Tensor:
    """Modified Gram-Schmidt. A column that depends on earlier ones becomes zero."""
    columns = list(v.mT.clone(memory_format=torch.contiguous_format))
    tolerance = 1e-12 if v.dtype == torch.float64 else 1e-6
    for j, column in enumerate(columns):
        before = torch.linalg.vector_norm(column)
        for earlier in columns[:j] * passes:
            column -= (column @ earlier) * earlier
        length = torch.linalg.vector_norm(column)
        column *= torch.where(length <= tolerance * before, 0, 1 / length)
    return torch.stack(columns, dim=1)


def polar(v: Tensor) -> Tensor:
    """The orthogonal factor of the SVD, without singular values that are rounding errors."""
    left, values, right = torch.linalg.svd(v, full_matrices=False)
    tolerance = 1e-12 if v.dtype == torch.float64 else 1e-6
    result: Tensor = (left * (values > tolerance * values[0])) @ right
    return result


def pinv(v: Tensor, cutoff: Any = 0) -> Tensor:
    """`torch.linalg.pinv` keeps its tolerances in float64, which not every device has."""
    left, values, right = torch.linalg.svd(v, full_matrices=False)
    tolerance = 1e-12 if v.dtype == torch.float64 else 1e-6
    isKept = (values > cutoff) & (values > tolerance * values[0])
    return (right.mT * values.reciprocal().masked_fill(~isKept, 0)) @ left.mT


def eigen(v: Tensor) -> tuple[Tensor, Tensor]:
    """Of the symmetric part, the largest eigenvalue first."""
    values, vectors = torch.linalg.eigh((v + v.mT) / 2)
    return values.flip(0)[:, None], vectors.flip(1)


def eigenvectors(v: Tensor, count: int = 0) -> Tensor:
    """The first of the largest elements of each column is positive."""
    vectors = eigen(v)[1][:, : count or None]
    first = (vectors.abs() >= (1 - 1e-6) * vectors.abs().amax(0)).int().argmax(0, keepdim=True)
    return vectors * vectors.gather(0, first).sign()


def matrixPower(v: Tensor, exponent: Any) -> Tensor:
    values, vectors = eigen(v)
    isZero = values.abs() <= len(v) * torch.finfo(v.dtype).eps * values.abs().max()
    return vectors @ (torch.where(isZero, 0, values**exponent) * vectors.mT)
