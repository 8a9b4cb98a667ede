"""Runs Syncline experiments and returns their results as pandas data frames.

>>> import syncline
>>> frame = syncline.run("getting-started.syncline", size=["1 MiB", "4 MiB"])
>>> frame.attrs["units"]["time"]
's'
"""

from .details import best, particles, traces
from .errors import Issue, SynclineError, SynclineWarning
from .models import predictions, standardization, weights
from .results import check, explain, run, run_all

__all__ = [
    "Issue",
    "SynclineError",
    "SynclineWarning",
    "best",
    "check",
    "explain",
    "particles",
    "predictions",
    "run",
    "run_all",
    "standardization",
    "traces",
    "weights",
]


def load_ipython_extension(shell: object) -> None:
    """`%load_ext syncline` adds the cell magic `%%syncline`."""
    from .magic import SynclineMagics

    shell.register_magics(SynclineMagics)  # type: ignore[attr-defined]
