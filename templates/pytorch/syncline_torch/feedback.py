"""Applies the compressor of the workers to their messages, with error feedback."""

from __future__ import annotations

from torch import Tensor

from .compressed import Compressed, deliver
from .kinds import Setup
from .routes import Route
from .state import State


def needsCompression(setup: Setup, v: Tensor) -> bool:
    return setup.compressor is not None and v.dim() > 0 and not isinstance(v, Compressed)


def sendsChanges(setup: Setup, v: Tensor) -> bool:
    return needsCompression(setup, v) and setup.errorFeedback and setup.feedback == "changes"


def withError(site: State, v: Tensor) -> Tensor:
    error = site._recall("error")
    return v.clone() if error is None else v.add(error, alpha=site.worker.setup.feedbackDecay)


def compressMessage(site: State, v: Tensor) -> Tensor:
    setup = site.worker.setup
    if setup.compressor is None or not needsCompression(setup, v):
        return v
    if not setup.errorFeedback:
        return setup.compressor(site.at("compressor"), v)
    if setup.feedback == "changes":
        known = site._recall(f"known {site.worker.rank}")
        return setup.compressor(site.at("compressor"), v if known is None else v - known)
    wanted = withError(site, v)
    sent = setup.compressor(site.at("compressor"), wanted)
    site.error = wanted.sub_(sent)
    return sent


def exchange(site: State, v: Tensor, route: Route, sent: Tensor | None = None) -> list[Tensor]:
    """The vectors of the sources, as this rank decodes them."""
    received = deliver(compressMessage(site, v) if sent is None else sent, route)
    if sendsChanges(site.worker.setup, v):
        for k, change in zip(route.sources, received):
            known = site._recall(f"known {k}")
            setattr(site, f"known {k}", (change if known is None else change.add_(known)).clone())
    return received
