#!/usr/bin/env bash
# Compares the simulated wallClock with exported methods on four ranks behind a switch, each in a network namespace of this machine.
# Usage, as root and after a build: SYNCLINE_PYTHON=... measure.sh MBIT_PER_SECOND. It needs `ip` and `tc`, and removes the namespaces.
set -euo pipefail
cd "$(dirname "$0")"
rate=$1
source ./slow-links.sh

syncline() { node ../../../dist/cli.cjs "$@"; }
syncline run clock.syncline --set "rate=$rate Mbps" --jobs 1 --format jsonl >"$folder/simulated.jsonl"
for name in synchronous rounds sparse gossip; do syncline export clock.syncline "$name" >"$folder/$name.py" 2>/dev/null; done

for rank in 0 1 2 3; do
  GLOO_SOCKET_IFNAME=eth0 ip netns exec "$prefix-$rank" timeout 900 "${SYNCLINE_PYTHON:-python3}" rank.py "$folder" "$rank" $((rate * 12500)) &
  pids+=($!)
done
for pid in "${pids[@]}"; do wait "$pid"; done
