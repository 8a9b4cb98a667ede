"""Undoes what a run does to the modules and tensors that outlive it, such as a backbone that a file loads once.

Everything is restored in place, because `loss` can read the same global module. Only the shared weights that a run
trains, and its shared buffers, are copied. Other tensors only have a checksum, so that a frozen backbone exists once;
if one of them has changed after all, the file must be imported again.
"""

from __future__ import annotations

import collections
import contextlib
import gc
import pickle
import random
import sys
import types
import zlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

import torch
from syncline_objects import ATOMS, objects_of
from syncline_state import checksums, is_plain
from torch import Tensor, nn

# A module has its layers, parameters and hooks in such containers.
CONTAINERS = (dict, collections.OrderedDict, list, set, collections.deque)
STATEFUL = (nn.Module, Tensor)


def reachable_from(user: types.ModuleType) -> list[Any]:
    """The outermost modules and the tensors of the file."""
    return [value for value in objects_of([vars(user)], gc.is_tracked, STATEFUL) if issubclass(type(value), STATEFUL)]


def fingerprint_of(value: Any) -> Any:
    """Changes if an array or a list is written to, or if a generator is drawn from. `None` for other objects."""
    kind = type(value)
    if issubclass(kind, Tensor):
        return None if value.is_inference() else value._version
    if kind is list:
        return hash(tuple(map(id, value)))
    if kind is random.Random:
        return value.getstate()
    if kind is torch.Generator:
        return value.get_state().tolist()
    numpy = sys.modules.get("numpy")
    if numpy and kind is numpy.ndarray and value.flags.writeable and not value.dtype.hasobject:
        return zlib.crc32(value.ravel(order="K").view(numpy.uint8))
    if numpy and kind in (numpy.random.Generator, numpy.random.RandomState):
        return pickle.dumps(value)
    return None


def variables_of(user: types.ModuleType) -> Iterator[Any]:
    # The garbage collector tracks neither NumPy arrays nor the tuples and dictionaries that hold only these.
    return objects_of([vars(user)], lambda value: type(value) not in ATOMS, STATEFUL)


def watch_changes(objects: Iterable[Any]) -> Callable[[], bool]:
    """Returns a test of whether an array, a list or a generator among these objects has changed since."""
    watched = [(value, mark) for value in objects if (mark := fingerprint_of(value)) is not None]
    return lambda: any(fingerprint_of(value) != mark for value, mark in watched)


def tensors_of(layers: Iterable[nn.Module]) -> Iterator[Tensor]:
    for layer in layers:
        own = [*layer.parameters(recurse=False), *layer.buffers(recurse=False), *vars(layer).values()]
        yield from (value for value in own if isinstance(value, Tensor) and is_plain(value) and value.is_leaf)


def address_of(tensor: Tensor) -> int:
    """Equal for all views of one memory, such as a tensor and `nn.Parameter(tensor)`."""
    return tensor.untyped_storage().data_ptr()


def checksum_of(tensor: Tensor) -> int:
    return checksums({"": tensor.resolve_conj().flatten()})[""]


class Layout:
    """The layers, hooks, modes and attributes of modules, and where their tensors are. It copies no elements."""

    def __init__(self, owners: Sequence[Any]) -> None:
        layers = {id(layer): layer for owner in owners if isinstance(owner, nn.Module) for layer in owner.modules()}
        self.layers = [(layer, type(layer), layer.training) for layer in layers.values()]
        parameters = [one for one in owners if isinstance(one, nn.Parameter) and is_plain(one)]
        tensors = {id(one): one for one in [*tensors_of(layers.values()), *parameters]}
        self.tensors = [(one, one.data, one.requires_grad, dict(one._backward_hooks or {})) for one in tensors.values()]
        attributes = [vars(layer) for layer in layers.values()]
        inner = [value for one in attributes for value in one.values() if type(value) in CONTAINERS]
        self.containers = [(one, one.copy()) for one in [*attributes, *inner]]

    def apply(self) -> None:
        for container, items in self.containers:
            container.clear()
            (container.update if isinstance(container, (dict, set)) else container.extend)(items)
        for layer, kind, is_training in self.layers:
            # A parametrization replaces the class, and TorchScript keeps the mode outside of the attributes.
            object.__setattr__(layer, "__class__", kind)
            if layer.training != is_training:
                layer.training = is_training
        for tensor, data, requires_grad, hooks in self.tensors:
            tensor.grad = None
            # Moving a module to a device or converting its type replaces the data.
            tensor.data = data
            tensor.requires_grad = requires_grad
            if tensor._backward_hooks is not None:
                tensor._backward_hooks.clear()
                tensor._backward_hooks.update(hooks)


class SharedState:
    """The state that a file has between runs."""

    def __init__(self, user: types.ModuleType) -> None:
        self.user = user
        # Pairs of a tensor and its elements at the start of the current run.
        self.copies: list[tuple[Tensor, Tensor]] = []
        # Whether the state is that after a call of `model()`, and so only valid for the arguments of this call.
        self.includes_call = False
        self.is_for_one_run = False
        self.watch([])

    def watch(self, owners: Sequence[Any]) -> None:
        """Takes the current state of these modules and tensors as the one from which runs start."""
        self.owners = owners
        self.layout = Layout(owners)
        self.checked = [(data, checksum_of(data)) for _, data, _, _ in self.layout.tensors]
        loose = [one for one in owners if isinstance(one, Tensor) and is_plain(one)]
        self.addresses = {address_of(one) for one in [*loose, *(data for data, _ in self.checked)]}

    def use_for_one_run(self) -> None:
        """For a new import whose state is known to be lost by its first call of `model()`."""
        self.watch(reachable_from(self.user))
        self.is_for_one_run = True

    def protect(self, model: nn.Module) -> None:
        """To be called before a run trains the model."""
        buffers = set(map(id, model.buffers()))
        checked = {address_of(data) for data, _ in self.checked}
        for tensor in tensors_of(model.modules()):
            # Memory that PyTorch cannot resize belongs to someone else, such as a NumPy array.
            if address_of(tensor) not in self.addresses and tensor.untyped_storage().resizable():
                continue
            if tensor.requires_grad or id(tensor) in buffers:
                self.copies.append((tensor.data, tensor.detach().to("cpu", copy=True)))
            elif address_of(tensor) in self.addresses - checked:
                self.checked.append((tensor.data, checksum_of(tensor.data)))

    def restore(self) -> bool:
        """Returns whether every tensor has its first elements again."""
        write_back(self.copies)
        self.layout.apply()
        return not self.is_for_one_run and all(checksum_of(data) == checksum for data, checksum in self.checked)

    def end_run(self) -> None:
        write_back(self.copies)
        self.copies = []

    @contextlib.contextmanager
    def suspended(self) -> Iterator[bool]:
        """Restores the state for another model, without disturbing a run. Gives the result of `restore`."""
        layout = Layout(self.owners)
        current = [(data, data.to("cpu", copy=True)) for data, _ in self.copies]
        try:
            yield self.restore()
        finally:
            layout.apply()
            write_back(current)

    def memory(self, owners: Sequence[Any]) -> tuple[list[Any], list[int]]:
        """Objects and counts that change if a call leaves a variable, a cached result or materialized lazy weights."""
        variables = [value for name, value in vars(self.user).items() if not name.startswith("__")]
        cached = [one.cache_info().currsize for one in variables if hasattr(type(one), "cache_info")]
        parameters = (p for owner in owners if isinstance(owner, nn.Module) for p in owner.parameters())
        return [*variables, *owners], [*cached, sum(map(nn.parameter.is_lazy, parameters))]

    @contextlib.contextmanager
    def first_call(self) -> Iterator[None]:
        """Surrounds the first call of `model()` with certain arguments.

        Its changes are undone before the next call, which repeats them. But a file that remembers the call, as one
        does that loads its backbone at the first use, would not repeat them. Runs then start from the state after it.
        """
        self.watch(reachable_from(self.user))
        objects, counts = self.memory(self.owners)
        yield
        owners = reachable_from(self.user)
        objects_after, counts_after = self.memory(owners)
        if counts_after != counts or list(map(id, objects_after)) != list(map(id, objects)):
            self.watch(owners)
            self.includes_call = bool(self.layout.tensors)


def write_back(copies: Iterable[tuple[Tensor, Tensor]]) -> None:
    with torch.no_grad():
        for data, elements in copies:
            # A constant can be read-only, or an expanded view.
            if not torch.equal(data.cpu(), elements):
                data.copy_(elements)
