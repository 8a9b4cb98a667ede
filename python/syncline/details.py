"""Details that are attached to a data frame of results: the traces and particles of its runs, and the best points of a search."""

from __future__ import annotations

import json
from typing import Any, Iterable, Mapping

import pandas as pd

from .errors import SynclineError


def traces(frame: pd.DataFrame) -> pd.DataFrame:
    """Returns one row per recorded step of each run in `frame`: the run's axis values and seed, `step`, and the metrics at that step.

    The experiment needs a `measure trace` line. `frame` may be a subset of the rows that `run` returned.
    """
    if "traces" not in frame.attrs:
        raise SynclineError("the runs have no trace; add a line such as `measure trace(every: 10)` to the experiment")
    runs = json.loads(frame.attrs["traces"])
    if not runs:
        return pd.DataFrame(columns=["step"])
    every = pd.concat([_steps_of(run) for run in runs], ignore_index=True)
    return _of_runs_in(frame, every, runs[0]["axes"])


def particles(frame: pd.DataFrame) -> pd.DataFrame:
    """Returns one row per final iterate of each run in `frame`: the run's axis values and seed, `particle`, and `x[0]`, `x[1]`, ...

    The experiment needs a `measure particles` line. `weights` gives one run with names, and needs no such line.
    """
    if "particles" not in frame.attrs:
        raise SynclineError("the runs have kept no particles; add the line `measure particles`, or call `weights` for one run")
    runs = json.loads(frame.attrs["particles"])
    if not runs:
        return pd.DataFrame(columns=["particle"])
    every = pd.concat([_particles_of(run) for run in runs], ignore_index=True)
    return _of_runs_in(frame, every, runs[0]["axes"])
def best(frame: pd.DataFrame) -> pd.DataFrame:
    """Returns the best point of a search, with its settings and objective value: one row per combination of `vary` values.

    With two objectives, it returns the Pareto front.
    """
    if "searches" not in frame.attrs:
        raise SynclineError("the experiment is not a search; it needs a `search` line, and `minimize` or `maximize`")
    rows = [
        {**search["at"], **point["axes"], **{goal["label"]: value for goal, value in zip(search["goals"], point["values"])}}
        for search in frame.attrs["searches"]
        for point in (search["best"] if len(search["goals"]) > 1 else search["best"][:1])
    ]
    return pd.DataFrame(rows)


def _steps_of(run: dict) -> pd.DataFrame:
    values = {name: pd.Series(column, dtype=float) for name, column in run["values"].items() if name not in run["axes"]}
    return pd.DataFrame({**run["axes"], "step": run["steps"], **values})


def _particles_of(run: Mapping[str, Any]) -> pd.DataFrame:
    values = pd.DataFrame(run["rows"], dtype=float).add_prefix("x[").add_suffix("]")
    return pd.DataFrame({**run["axes"], "particle": values.index}).join(values)


def _of_runs_in(frame: pd.DataFrame, every: pd.DataFrame, names: Iterable[str]) -> pd.DataFrame:
    axes = [name for name in names if name in frame.columns]
    return every.merge(frame[axes].drop_duplicates(), on=axes) if axes else every
