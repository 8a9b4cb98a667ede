#!/usr/bin/env bash
# Tests `syncline submit` on a Slurm with one node, which this script starts and ends.
set -euo pipefail
cd "$(dirname "$0")/../.."
SLURM_CONF=$(scripts/setup/setup-slurm.sh)
export SLURM_CONF
trap 'scripts/setup/setup-slurm.sh stop' EXIT
node_modules/.bin/mocha --config test/slurm/mocharc.json "$@"
