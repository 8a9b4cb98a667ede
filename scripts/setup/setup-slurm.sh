#!/usr/bin/env bash
# Starts a Slurm with one node for the tests of `syncline submit`, and prints the path of its configuration, for SLURM_CONF. Installs
# Debian's packages if necessary, which needs root. Uses a separate folder and separate ports, so that another Slurm of the machine is not affected.
# `setup-slurm.sh stop` ends it.
set -euo pipefail

folder=/run/syncline-slurm
export SLURM_CONF=$folder/slurm.conf

stop() {
  for name in slurmd slurmctld munged; do
    [ -s "$folder/$name.pid" ] && kill "$(cat "$folder/$name.pid")" 2>/dev/null || true
  done
}
if [ "${1:-}" = stop ]; then
  stop
  exit
fi

if ! command -v slurmctld slurmd munged >/dev/null; then
  # Prevents the packages from starting their services.
  policy=/usr/sbin/policy-rc.d
  [ -e $policy ] || { printf '#!/bin/sh\nexit 101\n' >$policy; chmod +x $policy; trap 'rm -f $policy' EXIT; }
  bash "$(dirname "$0")/install-debian.sh" slurm-wlm munge
fi

if [ -e "$SLURM_CONF" ] && timeout 10 sinfo -h -o %T 2>/dev/null | grep -q 'idle\|mixed\|allocated'; then
  echo "$SLURM_CONF"
  exit
fi

stop
rm -rf "$folder"
mkdir -p "$folder"/{state,spool}
host=$(hostname -s)
cat >"$SLURM_CONF" <<END
ClusterName=syncline
SlurmctldHost=$host(127.0.0.1)
SlurmctldPort=16817
SlurmdPort=16818
SlurmUser=root
SlurmdUser=root
AuthType=auth/munge
AuthInfo=socket=$folder/munge.socket
CredType=cred/munge
MpiDefault=none
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
JobAcctGatherType=jobacct_gather/none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
ReturnToService=2
MinJobAge=300
RequeueExit=75
SlurmctldPidFile=$folder/slurmctld.pid
SlurmdPidFile=$folder/slurmd.pid
SlurmctldLogFile=$folder/slurmctld.log
SlurmdLogFile=$folder/slurmd.log
StateSaveLocation=$folder/state
SlurmdSpoolDir=$folder/spool
NodeName=$host NodeAddr=127.0.0.1 CPUs=$(nproc) RealMemory=1000 Features=fast State=UNKNOWN
PartitionName=main Nodes=$host Default=YES MaxTime=INFINITE State=UP
END
# Without this file, slurmd requires control groups, which containers do not have.
printf 'CgroupPlugin=cgroup/v1\nCgroupAutomount=no\n' >"$folder/cgroup.conf"

chmod 755 "$folder"
(umask 077 && head -c 1024 /dev/urandom >"$folder/munge.key")
munged --key-file="$folder/munge.key" --socket="$folder/munge.socket" --pid-file="$folder/munged.pid" \
  --log-file="$folder/munged.log" --seed-file="$folder/munge.seed" >&2
slurmctld -f "$SLURM_CONF" >&2
slurmd -f "$SLURM_CONF" >&2
for _ in $(seq 100); do
  if timeout 10 sinfo -h -o %T 2>/dev/null | grep -q idle; then
    echo "$SLURM_CONF"
    exit
  fi
  sleep 0.3
done
echo "Slurm does not get ready; its log:" >&2
tail -n 20 "$folder"/*.log >&2
exit 1
