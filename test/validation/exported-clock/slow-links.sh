# Source it to create four network namespaces behind a switch, with links of $rate Mb/s. They are removed at exit.
prefix=syncline$$ folder=$(mktemp -d) spaces=() pids=()
trap 'for space in "${spaces[@]}"; do ip netns del "$space"; done; rm -rf "$folder"' EXIT

for space in switch 0 1 2 3; do
  ip netns add "$prefix-$space"
  spaces+=("$prefix-$space")
  ip -n "$prefix-$space" link set lo up
done
ip -n "$prefix-switch" link add name bridge0 up type bridge
for rank in 0 1 2 3; do
  ip -n "$prefix-$rank" link add name eth0 up type veth peer name "port$rank" netns "$prefix-switch"
  ip -n "$prefix-$rank" address add "10.77.0.$((rank + 1))/24" dev eth0
  ip -n "$prefix-switch" link set dev "port$rank" up master bridge0
  # A token bucket limits each direction of the cable.
  tc -n "$prefix-$rank" qdisc add dev eth0 root tbf rate "${rate}mbit" burst 8kb limit 128kb
  tc -n "$prefix-switch" qdisc add dev "port$rank" root tbf rate "${rate}mbit" burst 8kb limit 128kb
done
