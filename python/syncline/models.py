"""The final model of one training run, as data frames."""

from __future__ import annotations

import datetime
import operator
import os
import warnings
from typing import Any, Dict, Mapping, Optional, Union

import pandas as pd

from .arguments import PathOrText, Plugins, options_of
from .attachment import Attachment
from .errors import SynclineError, SynclineWarning
from .process import LIBRARY
from .results import CALLER, Source, source_of

#: A file or source code, or rows of the frame that `run` has returned.
Runs = Union[Source, pd.DataFrame, "pd.Series[Any]"]


def weights(
    source: Runs,
    experiment: Optional[str] = None,
    *,
    point: Optional[int] = None,
    seed: Optional[int] = None,
    set: Optional[Mapping[str, Any]] = None,
    plugins: Plugins = (),
    **values: Any,
) -> pd.DataFrame:
    """Returns the final weights of one run by name, or one row per particle of a sampler.

    `source` is a file, or the rows of one point among the results of `run`. That run is repeated from its stored plan.
    `point` is an index in the sweep, from 0; a search gives its best trial. `seed` defaults to the first one.
    A linear model also has the column `coefficient`, in the units of the data.
    `frame.attrs` has the `axes` of the run, and `notes`.

    Raises `SynclineError` if the run fails, diverges, or ends with other metrics than its row.
    """
    return _table("weights", source, experiment, point, options_of({**values, **(set or {})}, plugins, seed))


def predictions(
    source: Runs,
    experiment: Optional[str] = None,
    *,
    on: Union[PathOrText, pd.DataFrame, None] = None,
    point: Optional[int] = None,
    seed: Optional[int] = None,
    set: Optional[Mapping[str, Any]] = None,
    plugins: Plugins = (),
    **values: Any,
) -> pd.DataFrame:
    """Returns the row in the data file, the label and the prediction of each test sample; see `weights`.

    `on` is the path of a table, or a data frame, whose rows are predicted instead. It needs the feature columns of the
    training table, and no labels. Its first sample is row 2, below the header. Each row of a data frame gets a
    prediction. Unknown words and missing numbers get the training mean, with a `SynclineWarning`.
    """
    options = options_of({**values, **(set or {})}, plugins, seed)
    if isinstance(on, pd.DataFrame):
        options["on"] = {"text": _csv_of(on), "isFrame": True}
    elif isinstance(on, (str, os.PathLike)):
        options["on"] = os.path.abspath(on)
    elif on is not None:
        raise SynclineError(f"`on` takes a path or a data frame, found {type(on).__name__}")
    return _table("predictions", source, experiment, point, options)


def standardization(
    source: Runs,
    experiment: Optional[str] = None,
    *,
    point: Optional[int] = None,
    seed: Optional[int] = None,
    set: Optional[Mapping[str, Any]] = None,
    plugins: Plugins = (),
    **values: Any,
) -> pd.DataFrame:
    """Returns the center and the scale of each feature; see `weights`."""
    return _table("standardization", source, experiment, point, options_of({**values, **(set or {})}, plugins, seed))


def _csv_of(frame: pd.DataFrame) -> str:
    """Durations and times of day are written in seconds, as they are read from Parquet files."""
    written = frame.copy(deep=False)
    for index, dtype in enumerate(frame.dtypes):
        if pd.api.types.is_timedelta64_dtype(dtype):
            seconds = frame.iloc[:, index].dt.total_seconds()
            written.isetitem(index, seconds.map("{} s".format, na_action="ignore"))
        elif pd.api.types.infer_dtype(frame.iloc[:, index], skipna=True) == "time":
            written.isetitem(index, frame.iloc[:, index].map(_since_midnight, na_action="ignore"))
    return written.to_csv(index=False)


def _since_midnight(time: datetime.time) -> str:
    return f"{3600 * time.hour + 60 * time.minute + time.second}.{time.microsecond:06} s"


def _table(
    name: str, source: Runs, experiment: Optional[str], point: Optional[int], options: Dict[str, Any]
) -> pd.DataFrame:
    if experiment:
        options["experiment"] = experiment
    if point is not None:
        options["point"] = operator.index(point)
    given = _report_of(source) if isinstance(source, (pd.DataFrame, pd.Series)) else source_of(source)
    table = LIBRARY.call(name, given, options)
    for message in table["warnings"]:
        warnings.warn(message, SynclineWarning, CALLER)
    frame = pd.DataFrame(table["rows"], columns=table["columns"])
    frame.attrs = {"axes": table["axes"], "notes": table["notes"]}
    return frame


def _report_of(selected: Union[pd.DataFrame, pd.Series[Any]]) -> Dict[str, Any]:
    """The stored report, with the rows that have the axis values of the selected ones."""
    plan = selected.attrs.get("plan")
    if not isinstance(plan, Attachment):
        raise SynclineError("expected rows of a training, as `run` has returned them; otherwise pass the file")
    report: Dict[str, Any] = plan.content()
    names = [axis["name"] for axis in report["axes"] if axis["name"] in selected]
    rows = [selected] if isinstance(selected, pd.Series) else selected.to_dict("records")
    keys = {tuple(row[name] for name in names) for row in rows}
    report["rows"] = [row for row in report["rows"] if tuple(row[name] for name in names) in keys]
    if not report["rows"]:
        raise SynclineError("expected the row of a finished run, found none")
    return report
