"""The checkpoint file of one run."""

from __future__ import annotations

import contextlib
import glob
import os
import sys
import time
from typing import Any

import torch

FORMAT = 1
# A slow disk takes at most this share of a run's time.
MAX_WRITING_SHARE = 0.1


class Checkpoint:
    """`identity` describes the model and its data; a file with another one is ignored."""

    def __init__(self, path: str, interval: float, identity: str) -> None:
        self.path = path
        self.interval = interval
        self.identity = [FORMAT, identity]
        self.due_at = time.monotonic() + interval

    def is_due(self) -> bool:
        return time.monotonic() >= self.due_at

    def read(self) -> dict[str, Any] | None:
        if not os.path.exists(self.path):
            return None
        try:
            saved: dict[str, Any] = torch.load(self.path, map_location="cpu", weights_only=True)
            if saved["identity"] == self.identity:
                return saved
            reason = "the model or its data have changed"
        except Exception:
            reason = "it cannot be read"
        print(f"ignoring the checkpoint {self.path}: {reason}", file=sys.stderr)
        return None

    def write(self, state: dict[str, Any]) -> bool:
        """A full disk does not end the run."""
        begin = time.monotonic()
        try:
            save_atomically({**state, "identity": self.identity}, self.path)
            return True
        except (OSError, RuntimeError) as error:
            print(f"warning: the checkpoint {self.path} was not written: {error}", file=sys.stderr)
            return False
        finally:
            end = time.monotonic()
            self.due_at = end + max(self.interval, (end - begin) / MAX_WRITING_SHARE)

    def delete(self) -> None:
        """Also deletes what killed processes have left."""
        for path in glob.glob(f"{glob.escape(self.path)}*"):
            with contextlib.suppress(OSError):
                os.remove(path)


def save_atomically(value: Any, path: str) -> None:
    """A kill during the write leaves the previous file whole."""
    os.makedirs(os.path.dirname(path), exist_ok=True)
    partial = f"{path}.{os.getpid()}.partial"
    try:
        with open(partial, "wb") as file:
            torch.save(value, file)
            file.flush()
            os.fsync(file.fileno())
        os.replace(partial, path)
    finally:
        with contextlib.suppress(OSError):
            os.remove(partial)
