"""The mean over ranks, with groups, weights, delays, compressors and aggregators."""

from __future__ import annotations

import functools
import math
from collections.abc import Sequence
from typing import Any

import torch
from torch import Tensor

from .compressed import Compressed
from .feedback import compressMessage, exchange, needsCompression, sendsChanges, withError
from .layered_state import LayeredState
from .layout import padded, require, upload
from .ranks import Ranks
from .routes import Route, gatherNumbers
from .state import State, withPrefix


def averageAt(
    site: State, value: Tensor, among: int = 0, weight: Any = None, delay: int = 0, group: Any = None, only: Any = None
) -> Tensor:
    ranks = site.worker.ranks
    size = int(among) or ranks.count
    require(ranks.count % size == 0, f"`among` must divide the {ranks.count} workers, found {size}")
    members = [k for k in range(ranks.count) if k // size == ranks.rank // size]
    if group is not None:
        keys = gatherNumbers(ranks, group)
        members = [k for k in members if keys[k] == keys[ranks.rank]]
    given = [1.0] * ranks.count if weight is None else gatherNumbers(ranks, weight)
    require(not any(one < 0 for one in given), "`weight` must be at least 0")
    weights = {k: given[k] for k in members if given[k] != 0}
    mask = None if only is None else site.worker.tensor(only).expand(value.shape).flatten() != 0
    places = None if mask is None or mask.all() else mask.nonzero().flatten()
    sent = value if places is None else value.reshape(-1, 1)[places]
    if delay or sent.dim() == 0 or not sent.is_contiguous():
        sent = sent.clone(memory_format=torch.contiguous_format)
    if weights and sent.numel():
        total, divisor = reduceAmong(site, sent, weights, members, wait=not delay)
    else:
        total, divisor = torch.zeros_like(sent), 1
    if delay:
        queue = [*vars(site).get("queue", []), [total, divisor, places]]
        due = queue[: -int(delay)]
        site.queue = queue[-int(delay) :]
        if not due:
            return torch.zeros_like(value) if only is None else value.as_subclass(Tensor)
        for entry in due:
            ranks.finish(entry[0])
        total, divisor, places = due[-1]
    mean = total if divisor == 1 else total.div_(divisor)
    if places is not None:
        return value.flatten().index_copy(0, places, mean.flatten()).view(value.shape)
    if mean.shape != value.shape == site.worker.x.shape:  # layers were added during the delay
        return padded(mean, len(value)) if only is None else withPrefix(value, mean)
    return mean


def reduceAmong(
    site: State, v: Tensor, weights: dict[int, float], members: list[int], wait: bool
) -> tuple[Tensor, float]:
    """Returns a total and its divisor. `weights` has the members that send."""
    worker = site.worker
    setup = worker.setup
    senders = list(weights)
    total = sum(weights.values())
    if not math.isfinite(total):
        return torch.full_like(v, math.nan), 1
    aggregator = setup.aggregator if v.dim() > 0 else None
    isMean = aggregator is None and not sendsChanges(setup, v)
    together = setup.compressor.averager(worker) if setup.compressor and needsCompression(setup, v) else None
    if together and isMean and set(weights.values()) == {1} and len(senders) == worker.count > 1:
        wanted = withError(site, v)
        state = site.shared("together")
        state._enter(v)
        state._purpose = "compressor"
        mean = together(state, wanted.view(-1)).view(v.shape)
        if setup.errorFeedback:
            site.error = wanted.sub_(mean)
        return mean, 1
    weight = weights.get(worker.rank, 0)
    own = site
    if not weight:  # a rank that does not send only needs the sizes of the messages
        own = LayeredState(worker)
        own._purpose = "unused"
    sent = compressMessage(own, v)
    parts = sent.parts if isinstance(sent, Compressed) else []
    if isMean and not parts:
        summed = sent.as_subclass(Tensor) if weight == 1 else torch.mul(sent, weight)
        sumAmong(worker.ranks, summed, senders, members, wait)
        return summed, total
    # In float64 the messages are gathered instead, so that the sum is exact, as with `exactSums`.
    sumTypes = {part.compressor.sumType for part in parts}
    if isMean and len(sumTypes) == 1 and None not in sumTypes and v.dtype != torch.float64:
        summed = torch.mul(sent, weight / total).to(sumTypes.pop())
        sumAmong(worker.ranks, summed, senders, members, wait=True)
        return summed.to(v.dtype), 1
    route = Route(worker.ranks, members if weight else [], senders, len(senders) == worker.count)
    rows = exchange(site, v, route, sent)
    shares = [weights[k] * len(senders) / total for k in senders] if len(set(weights.values())) > 1 else None
    if aggregator is None:
        return functools.reduce(Tensor.add_, map(Tensor.mul_, rows, shares) if shares else rows), len(senders)
    state = site.shared("aggregator", len(members if aggregator.takesWeights else senders))
    return aggregator(state, torch.stack(rows), upload(shares, v.dtype, v.device) if shares else None), 1


def sumAmong(ranks: Ranks, v: Tensor, senders: Sequence[int], members: Sequence[int], wait: bool) -> None:
    """Sums in place. Groups can change in every step, so they use a ring of sends instead of a process group."""
    n = len(senders)
    others = [k for k in members if k not in senders]
    if n == ranks.count:
        ranks.allReduce(v, wait)
    elif ranks.rank in others:
        v.copy_(Route(ranks, [], [senders[others.index(ranks.rank) % n]]).send(v)[0])
    else:
        at = senders.index(ranks.rank)
        chunks = v.view(-1).tensor_split(n)
        ring = Route(ranks, [senders[(at + 1) % n]], [senders[at - 1]])
        for turn in range(2 * (n - 1)):
            into = chunks[(at - turn - 1) % n]
            (into.add_ if turn < n - 1 else into.copy_)(ring.send(chunks[(at - turn) % n], [len(into)])[0])
        Route(ranks, others[at::n], []).send(v)
