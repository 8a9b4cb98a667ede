/** The Python code that executes any schedule with `torch.distributed`. `write-pytorch.ts` adds the schedule. */
export const EXECUTOR: string = String.raw`
import argparse
import collections
import csv
import datetime
import json
import os
import statistics
import sys
import time

import torch
import torch.distributed as dist

Transfer = collections.namedtuple("Transfer", "reduces chunk count src dst after tag")


def part(data, schedule, chunk, count=1):
    """The numbers of these chunks. Chunks differ by one number if the message is no multiple of them."""
    chunks = schedule["nChunks"]
    return data[len(data) * chunk // chunks : len(data) * (chunk + count) // chunks]


def own_steps(schedule, rank, data):
    """Per step: the sends of this rank, and its receives with their buffers."""
    steps, tag = [], 0
    for step in schedule["steps"]:
        sends, receives = [], []
        for fields in step:
            tag += 1
            transfer = Transfer(*fields, tag)
            if rank not in (transfer.src, transfer.dst):
                continue
            numbers = part(data, schedule, transfer.chunk, transfer.count)
            if len(numbers) > 0 and transfer.src == rank:
                sends.append(transfer)
            elif len(numbers) > 0:
                receives.append((transfer, torch.empty_like(numbers)))
        steps.append((sends, receives))
    return steps


def write(data, schedule, transfer, buffer):
    numbers = part(data, schedule, transfer.chunk, transfer.count)
    (numbers.add_ if transfer.reduces else numbers.copy_)(buffer)


def run_by_chunks(schedule, steps, data):
    """A send waits only for its chunks. All receives are posted first, so that no send waits for its receiver."""
    requests = {t.tag: dist.irecv(buffer, t.src, tag=t.tag) for _, receives in steps for t, buffer in receives}
    unwritten = collections.defaultdict(collections.deque)

    def complete(chunk):
        """Writes what earlier steps send to this chunk. Every chunk gets its messages in the order of the schedule."""
        open_receives = [unwritten[chunk][-1]] if unwritten[chunk] else []
        while open_receives:
            transfer, buffer = open_receives[-1]
            queues = [unwritten[c] for c in range(transfer.chunk, transfer.chunk + transfer.count)]
            earlier = next((queue[0] for queue in queues if queue[0][0] is not transfer), None)
            if earlier:
                open_receives.append(earlier)
                continue
            requests.pop(transfer.tag).wait()
            write(data, schedule, transfer, buffer)
            for queue in queues:
                queue.popleft()
            open_receives.pop()

    under_way = []
    for sends, receives in steps:
        while sends and under_way:
            under_way.pop().wait()
        for t in sends:
            for chunk in [*range(t.chunk, t.chunk + t.count), t.after]:
                complete(chunk)
            under_way.append(dist.isend(part(data, schedule, t.chunk, t.count).clone(), t.dst, tag=t.tag))
        for t, buffer in receives:
            for chunk in range(t.chunk, t.chunk + t.count):
                unwritten[chunk].append((t, buffer))
    for chunk in list(unwritten):
        complete(chunk)
    for request in under_way:
        request.wait()


def run_by_steps(schedule, steps, data):
    """A rank waits for all its messages of a step. NCCL needs them in one group."""
    for sends, receives in steps:
        group = [dist.P2POp(dist.irecv, buffer, t.src, tag=t.tag) for t, buffer in receives]
        group += [dist.P2POp(dist.isend, part(data, schedule, t.chunk, t.count), t.dst, tag=t.tag) for t in sends]
        for request in dist.batch_isend_irecv(group) if group else []:
            request.wait()
        for transfer, buffer in receives:
            write(data, schedule, transfer, buffer)


def numbers_of(rank, count):
    """Whole numbers, whose sums are exact in any order."""
    return torch.randint(-1000, 1000, (count,), generator=torch.Generator().manual_seed(rank)).float()


def expected_of(schedule, count):
    """The numbers that this rank must have in the end; NaN where they do not matter."""
    rank, results = dist.get_rank(), schedule["results"]
    total = sum(numbers_of(other, count) for other in range(schedule["nRanks"]))
    if results is None:
        return total
    chunks_from = collections.defaultdict(list)
    for holder, chunk, origin in results:
        if holder == rank:
            chunks_from[origin].append(chunk)
    expected = torch.full_like(total, float("nan"))
    for origin, chunks in chunks_from.items():
        numbers = total if origin < 0 else numbers_of(origin, count)
        for chunk in chunks:
            part(expected, schedule, chunk).copy_(part(numbers, schedule, chunk))
    return expected


def measure(run, given, expected, repeats):
    """Seconds of the slowest rank in each repeat after a first one, and whether all results were right."""
    finish = torch.cuda.synchronize if given.is_cuda else lambda: None
    seconds, wrong = [], False
    for _ in range(1 + repeats):
        data = given.clone()
        dist.barrier()
        finish()
        start = time.perf_counter()
        run(data)
        finish()
        seconds.append(time.perf_counter() - start)
        wrong |= not bool(((data == expected) | expected.isnan()).all())
    worst = torch.tensor([*seconds[1:], float(wrong)], dtype=torch.float64, device=given.device)
    dist.all_reduce(worst, dist.ReduceOp.MAX)
    return worst[:-1].tolist(), not worst[-1]


def read_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bytes", type=float, nargs="+", default=[2**20, 2**24], help="sizes of the message")
    parser.add_argument("--repeats", type=int, default=5, help="timed runs of each size; the median is printed")
    parser.add_argument("--backend", choices=["gloo", "nccl"], default="gloo", help="nccl takes a GPU for each rank")
    parser.add_argument("--wait", choices=["chunks", "steps"], help="what a send waits for; steps with nccl or lockstep")
    parser.add_argument("--axes", nargs=2, default=["alg", "size"], help="names of the axes in the experiment")
    parser.add_argument("--alone", action="store_true", help="leave out the all-reduce of PyTorch itself")
    parser.add_argument("--timeout", type=float, default=600, help="seconds after which a rank gives up")
    options = parser.parse_args()
    if options.repeats < 1 or not all(4 <= size < float("inf") for size in options.bytes):
        parser.error("expected at least one repeat, and sizes of at least 4 bytes")
    if options.backend == "nccl" and options.wait == "chunks":
        parser.error("NCCL cannot tell messages apart by tags: use --wait steps")
    return options


def main(schedule):
    options, ranks = read_options(), schedule["nRanks"]
    if int(os.environ.get("WORLD_SIZE", 0)) != ranks:
        found = os.environ.get("WORLD_SIZE", "none")
        sys.exit(f"expected {ranks} ranks, found {found}: start it with torchrun --nproc-per-node {ranks}")
    on_gpus = options.backend == "nccl"
    device = torch.device("cuda", int(os.environ.get("LOCAL_RANK", 0))) if on_gpus else torch.device("cpu")
    if on_gpus:
        torch.cuda.set_device(device)
    torch.set_num_threads(1)
    dist.init_process_group(options.backend, timeout=datetime.timedelta(seconds=options.timeout))
    wait = options.wait or ("steps" if on_gpus or schedule["lockstep"] else "chunks")
    execute = run_by_steps if wait == "steps" else run_by_chunks
    rank, table, all_right = dist.get_rank(), csv.writer(sys.stdout, lineterminator="\n"), True
    if rank == 0:
        table.writerow([options.axes[0], f"{options.axes[1]} (B)", "time (s)", "fastest (s)", "slowest (s)"])
    for size in map(int, options.bytes):
        # The chunks of a send and receive are the buffers of all ranks. An all-to-all can have scratch buffers.
        count = size // 4 * (ranks if schedule["collective"] == "sendReceive" else schedule["bufferFactor"])
        given, expected = numbers_of(rank, count).to(device), expected_of(schedule, count).to(device)
        steps = own_steps(schedule, rank, given)
        runs = [(schedule["algorithm"], lambda data: execute(schedule, steps, data))]
        if schedule["collective"] == "allReduce" and not options.alone:
            runs.append((f"all_reduce of {options.backend}", dist.all_reduce))
        for name, run in runs:
            seconds, right = measure(run, given, expected, options.repeats)
            all_right &= right
            if rank == 0 and right:
                times = [statistics.median(seconds), min(seconds), max(seconds)]
                table.writerow([name, size, *(f"{each:.6g}" for each in times)])
                sys.stdout.flush()
            elif rank == 0:
                print(f"{name}: wrong result for {size} bytes", file=sys.stderr)
    dist.destroy_process_group()
    if rank == 0 and all_right:
        print(f"{schedule['title']}: all results are exact", file=sys.stderr)
    sys.exit(0 if all_right else 1)
`;
