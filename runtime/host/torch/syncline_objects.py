"""Finds the objects that a user's code can reach. Exported training scripts include this code."""

from __future__ import annotations

import builtins
import gc
import os
import sys
import sysconfig
import types
from collections.abc import Callable, Iterator, Sequence
from typing import Any

ATOMS = frozenset((str, bytes, int, float, bool, type(None)))
CODE = (types.FunctionType, type, types.ModuleType, types.FrameType)
OWN_FOLDER = os.path.dirname(os.path.abspath(__file__))
SYSTEM = ("/proc/", "/sys/", "/dev/", "/etc/", "/usr/lib/", "/usr/share/")


def real_path(path: str) -> str:
    """One spelling of a path: Homebrew reaches Python through links, and Windows has both `Lib` and `lib`."""
    return os.path.normcase(os.path.realpath(path))


STANDARD_LIBRARY = tuple(
    os.path.join(real_path(folder), "") for folder in (sysconfig.get_path("stdlib"), os.path.dirname(os.__file__))
)


def is_standard(path: str) -> bool:
    # Environments of Nix and Spack are folders of links to single files, so the file's own link is not followed.
    return os.path.join(real_path(os.path.dirname(path)), "").startswith(STANDARD_LIBRARY)


def is_users(path: str) -> bool:
    is_ours = path.startswith((os.path.join(OWN_FOLDER, "syncline_"), os.path.join(OWN_FOLDER, "torch-server")))
    is_installed = "site-packages" in path or "dist-packages" in path or "torchinductor_" in path
    return not (is_ours or is_installed or path.startswith(SYSTEM) or is_standard(path))


def is_foreign(value: Any) -> bool:
    """Whether an object is code of a library, from which every object of the process could be reached."""
    if isinstance(value, types.FunctionType):
        path = value.__globals__.get("__file__")
    elif isinstance(value, type):
        path = getattr(sys.modules.get(value.__module__), "__dict__", {}).get("__file__")
    elif isinstance(value, types.ModuleType):
        path = vars(value).get("__file__")
    else:
        return isinstance(value, types.FrameType)
    return not (isinstance(path, str) and is_users(path))


def objects_of(roots: Sequence[Any], is_followed: Callable[[Any], bool], closed: tuple[type, ...]) -> Iterator[Any]:
    """What variables, attributes, closures, caches and own imports lead to, without the parts of `closed` types."""
    seen = {id(vars(builtins))}
    level = list(roots)
    while level:
        opened = []
        for value in level:
            if id(value) in seen:
                continue
            seen.add(id(value))
            # `isinstance` would ask the object for its class, which runs the code of a lazy proxy.
            kind = type(value)
            if not issubclass(kind, closed) and not (issubclass(kind, CODE) and is_foreign(value)):
                opened.append(value)
            yield value
        level = list(filter(is_followed, gc.get_referents(*opened)))
