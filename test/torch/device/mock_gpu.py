"""Importing this adds the device "mock", which needs no hardware. `like_nccl()` gives gloo the rules of NCCL.

The first import compiles device.cpp with g++ into the cache folder. `kernels` counts kernels, and `waits` the calls in
which the host would wait for a GPU. `like_mps.value = 1` refuses float64.
Not covered: streams, speed, convolutions, autocast, sparse tensors, torch.save, and kernels that a real device lacks.
The device has its own default generator, which starts with a random seed.
"""

import contextlib
import ctypes
import hashlib
import os
import subprocess
import sys
import types
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import torch
import torch.distributed as dist
from torch import Tensor

source, root = Path(__file__).with_name("device.cpp"), Path(torch.__file__).parent
digest = hashlib.sha256(source.read_bytes() + torch.__version__.encode()).hexdigest()[:12]
built = Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache"), "syncline-tests", f"mock-{digest}.so")
if not built.exists():
    built.parent.mkdir(parents=True, exist_ok=True)
    paths = [flag for one in (root, sys.prefix) for flag in (f"-I{one}/include", f"-L{one}/lib")]
    partial = built.with_suffix(f".{os.getpid()}")
    flags = ["-std=c++20", "-shared", "-fPIC", "-w", *paths, "-lc10", "-ltorch_cpu"]
    subprocess.run(["g++", source, *flags, "-o", partial], check=True)
    partial.replace(built)
library = ctypes.CDLL(str(built))
kernels, waits, like_mps = (ctypes.c_long.in_dll(library, name) for name in ("kernels", "waits", "like_mps"))


def with_device_generator(function: Callable[..., Any], *args: Any) -> Any:
    """Applies a method of the CPU's default generator to the device's."""
    library.swap_generators()
    try:
        return function(*args)
    finally:
        library.swap_generators()


module = types.ModuleType("mock")
module.is_available = module.is_initialized = lambda: True
module.device_count, module.current_device, module._is_in_bad_fork = lambda: 1, lambda: 0, lambda: False
module.synchronize = module.set_device = lambda *_: None
module.manual_seed_all = lambda seed: with_device_generator(torch.default_generator.manual_seed, seed)
module.get_amp_supported_dtype = lambda: [torch.float16, torch.bfloat16]
module.get_rng_state = lambda *_: with_device_generator(torch.get_rng_state)
module.set_rng_state = lambda state, *_: with_device_generator(torch.set_rng_state, state)
torch.utils.rename_privateuse1_backend("mock")
torch._register_device_module("mock", module)
torch.utils.generate_methods_for_privateuse1_backend()

NCCL_TYPES = "int8 uint8 int32 int64 bool float16 bfloat16 float32 float64 complex64 complex128".split()
GLOO = {name: getattr(dist, name) for name in ("all_reduce", "broadcast", "all_gather", "batch_isend_irecv", "barrier")}


def on_host(tensor: Tensor) -> Tensor:
    """The same memory as a flat CPU tensor, after the checks of ProcessGroupNCCL."""
    if tensor.device.type != "mock" or tensor.is_sparse:
        raise ValueError("NCCL: tensors must be on the GPU and dense")
    if not (tensor.is_contiguous() or tensor.is_contiguous(memory_format=torch.channels_last)):
        raise ValueError("NCCL: tensors must be contiguous")
    if str(tensor.dtype).removeprefix("torch.") not in NCCL_TYPES:
        raise TypeError(f"NCCL has no {tensor.dtype}")
    if tensor.numel() == 0:
        return torch.empty(0, dtype=tensor.dtype)
    return torch.frombuffer((ctypes.c_char * tensor.nbytes).from_address(tensor.data_ptr()), dtype=tensor.dtype)


class Work:
    """A result is unreadable until `wait`."""

    def __init__(self, tensors: list[Tensor]) -> None:
        self.results = [(tensor, on_host(tensor).clone()) for tensor in tensors]
        for tensor in tensors:
            on_host(tensor).view(torch.uint8).fill_(255)

    def wait(self) -> None:
        while self.results:
            tensor, result = self.results.pop()
            on_host(tensor).copy_(result)


def like_nccl(on: bool = True) -> None:
    """Calls run strictly in order and without tags, as on one stream. A wrong order ends in gloo's timeout."""

    def all_reduce(tensor: Tensor, op: Any = dist.ReduceOp.SUM, group: Any = None, async_op: bool = False) -> Any:
        GLOO["all_reduce"](on_host(tensor), op, group)
        return Work([tensor]) if async_op else None

    def broadcast(tensor: Tensor, src: int, group: Any = None) -> None:
        GLOO["broadcast"](on_host(tensor), src, group)

    def all_gather(results: list[Tensor], tensor: Tensor, group: Any = None) -> None:
        GLOO["all_gather"]([on_host(one) for one in results], on_host(tensor), group)

    def batch_isend_irecv(calls: list[dist.P2POp]) -> list[Work]:
        for work in [call.op(on_host(call.tensor), call.peer, call.group) for call in calls]:
            work.wait()
        return [Work([call.tensor for call in calls if call.op is dist.irecv])]

    def barrier(group: Any = None) -> None:
        GLOO["all_reduce"](torch.zeros(1), group=group)

    for function in (all_reduce, broadcast, all_gather, batch_isend_irecv, barrier):
        setattr(dist, function.__name__, function if on else GLOO[function.__name__])


@contextlib.contextmanager
def strictest() -> Iterator[None]:
    """The rules of NCCL and of MPS together."""
    like_nccl()
    like_mps.value = 1
    try:
        yield
    finally:
        like_nccl(False)
        like_mps.value = 0
