"""The rule by which stored work of a PyTorch model is reused: none of its inputs has changed.

The inputs are the user's modules, the files that they have read, the data and the initial weights. Cached points,
interrupted commands, checkpoints and Slurm jobs all store their hashes, by name.
"""

from __future__ import annotations

import contextlib
import ctypes
import hashlib
import importlib.util
import os
import platform
import sys
import threading
from collections.abc import Iterator, Mapping
from typing import Any

import torch
from syncline_data import Samples, tensors_in
from syncline_objects import is_users
from syncline_state import is_plain
from torch.utils import data as torch_data

# A larger file is compared by its size and time, and a larger tensor by evenly spaced rows.
MAX_HASHED_BYTES = 256 * 2**20
# Further files, such as single images, are only compared through the samples.
MAX_FILES = 1000
# Of all modules whose texts are stored with a run.
MAX_SOURCE_BYTES = 2**20
# Of a data set that does not consist of tensors, and of a stream.
HASHED_SAMPLES = 1024
HASHED_STREAM_SAMPLES = 64
MISSING = "missing"
FILE = "the file "


class ReadFiles:
    """The files that this process has read, each with its hash at that time. Files that it writes are no inputs."""

    def __init__(self) -> None:
        self.hashes: dict[str, str] = {}
        self.sources: dict[str, bytes] = {}
        self.written: set[str] = set()
        self.paused_threads: set[int] = set()
        sys.addaudithook(self.on_event)

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        self.paused_threads.add(threading.get_ident())
        try:
            yield
        finally:
            self.paused_threads.discard(threading.get_ident())

    def on_event(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event != "open" or isinstance(arguments[0], int) or threading.get_ident() in self.paused_threads:
            return
        path = os.path.abspath(os.fsdecode(arguments[0]))
        if arguments[2] & (os.O_WRONLY | os.O_TRUNC | os.O_CREAT):
            self.written.add(path)
            return
        with contextlib.suppress(ValueError):
            path = importlib.util.source_from_cache(path)
        if path not in self.hashes and (len(self.hashes) < MAX_FILES or path.endswith(".py")) and is_users(path):
            self.hashes[path] = self.hash_of(path)

    def hash_of(self, path: str) -> str:
        if path in self.hashes:
            return self.hashes[path]
        if not os.path.isfile(path):
            return MISSING
        with self.paused(), contextlib.suppress(OSError), open(path, "rb") as file:
            status = os.fstat(file.fileno())
            if status.st_size > MAX_HASHED_BYTES:
                return f"{status.st_size} {int(status.st_mtime)}"
            content = file.read()
            digest = hashlib.sha256(content).hexdigest()[:32]
            if path.endswith(".py") and sum(map(len, [content, *self.sources.values()])) <= MAX_SOURCE_BYTES:
                self.sources[digest] = content
            return digest
        return MISSING

    def inputs(self, folder: str) -> dict[str, str]:
        """By their paths from the folder of the model, so that a project can move."""
        found = {}
        for path, digest in list(self.hashes.items()):
            is_same_drive = os.path.splitdrive(path)[0] == os.path.splitdrive(folder)[0]
            if path not in self.written:
                found[FILE + (os.path.relpath(path, folder) if is_same_drive else path)] = digest
        return found

    def describe(self, folder: str) -> dict[str, dict[str, str]]:
        """What a stored run keeps: the texts of modules as they were imported, and the hashes of other files."""
        modules, hashes = {}, {}
        for name, digest in sorted(self.inputs(folder).items()):
            path = name[len(FILE) :]
            if path.endswith(".py") and digest in self.sources:
                modules[path] = self.sources[digest].decode("utf-8-sig", "replace")
            elif digest != MISSING:
                hashes[path] = digest
        versions = {"python": platform.python_version(), "torch": str(torch.__version__)}
        return {"modules": modules, "hashes": hashes, "versions": versions}

    def changed(self, stored: Mapping[str, str], folder: str) -> str | None:
        """Stored work can name files that this process has not read yet."""
        # A file outside of the project has another relative path after the project has moved.
        read = {(os.path.basename(path), digest) for path, digest in list(self.hashes.items())}
        for name, digest in stored.items():
            if name.startswith(FILE):
                path = os.path.normpath(os.path.join(folder, name[len(FILE) :]))
                found = self.hash_of(path)
                if found != digest and not (found == MISSING and (os.path.basename(path), digest) in read):
                    return name
        return None


READ_FILES = ReadFiles()


def hash_of_tensors(value: Any) -> str:
    digest = hashlib.sha256()
    for tensor in filter(is_plain, tensors_in(value)):
        stride = 1 + tensor.numel() * tensor.element_size() // MAX_HASHED_BYTES
        part = (tensor[::stride] if stride > 1 else tensor).detach().cpu().contiguous()
        digest.update(f"{tensor.dtype} {list(tensor.shape)}".encode())
        digest.update(ctypes.string_at(part.data_ptr(), part.numel() * part.element_size()))
    return digest.hexdigest()[:32]


def whole_tensors(source: Any) -> list[Any] | None:
    """All data, if they consist of tensors."""
    if type(source) is torch_data.TensorDataset:
        return list(source.tensors)
    if type(source) is torch_data.Subset:
        base = whole_tensors(source.dataset)
        return base and [*base, torch.as_tensor(source.indices)]
    parts = [whole_tensors(one) for one in source.datasets] if type(source) is torch_data.ConcatDataset else [None]
    # The clients of a data set are often subsets of the same tensors.
    return None if None in parts else list({id(one): one for part in parts for one in part or []}.values())


def hash_of_samples(samples: Samples) -> str:
    whole = whole_tensors(samples.source)
    if whole is not None:
        return hash_of_tensors(whole)
    size = HASHED_STREAM_SAMPLES if samples.size is None else samples.size
    count = min(size, HASHED_STREAM_SAMPLES if samples.is_stream else HASHED_SAMPLES)
    samples.seed(0)
    batches = samples.fixed_batches(1, [k * size // count for k in range(count)])
    return hashlib.sha256(str([size, *(hash_of_tensors(batch) for batch, _ in batches)]).encode()).hexdigest()[:32]
