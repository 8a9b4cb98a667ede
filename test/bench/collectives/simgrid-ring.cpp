// A ring all-reduce as actors of SimGrid's S4U, with the network model of the flow engine. Prints the simulated time and
// the CPU time in s. Arguments: RANKS BYTES BYTES_PER_SECOND LATENCY_IN_SECONDS
#include <cstdio>
#include <ctime>
#include <simgrid/s4u.hpp>
#include <string>
#include <vector>

namespace s4u = simgrid::s4u;

static void run_rank(int rank, int n_ranks, double chunk_bytes) {
  auto* outbox = s4u::Mailbox::by_name(std::to_string((rank + 1) % n_ranks));
  auto* inbox = s4u::Mailbox::by_name(std::to_string(rank));
  static int payload = 1;
  for (int step = 0; step < 2 * (n_ranks - 1); step++) {
    int* received = nullptr;
    auto send = outbox->put_async(&payload, chunk_bytes);
    auto receive = inbox->get_async<int>(&received);
    receive->wait();
    send->wait();
  }
}

int main(int argc, char** argv) {
  s4u::Engine engine(&argc, argv);
  const int n_ranks = std::stoi(argv[1]);
  const double bytes = std::stod(argv[2]);
  const double bandwidth = std::stod(argv[3]);
  const double latency = std::stod(argv[4]);
  s4u::Engine::set_config("network/model:CM02");
  s4u::Engine::set_config("network/crosstraffic:0");
  s4u::Engine::set_config("network/TCP-gamma:0");
  s4u::Engine::set_config("network/latency-factor:1");
  s4u::Engine::set_config("network/bandwidth-factor:1");
  s4u::Engine::set_config("network/weight-S:0");

  auto* zone = s4u::create_full_zone("ring");
  std::vector<s4u::Host*> hosts;
  for (int rank = 0; rank < n_ranks; rank++) {
    hosts.push_back(zone->create_host("host" + std::to_string(rank), 1e9));
  }
  for (int rank = 0; rank < n_ranks; rank++) {
    auto* link = zone->create_link("link" + std::to_string(rank), bandwidth)->set_latency(latency)->seal();
    auto* next = hosts[(rank + 1) % n_ranks];
    zone->add_route(hosts[rank]->get_netpoint(), next->get_netpoint(), nullptr, nullptr, {s4u::LinkInRoute(link)}, false);
  }
  zone->seal();
  for (int rank = 0; rank < n_ranks; rank++) {
    s4u::Actor::create("rank" + std::to_string(rank), hosts[rank], run_rank, rank, n_ranks, bytes / n_ranks);
  }
  engine.run();
  std::printf("%.12f %.3f\n", engine.get_clock(), static_cast<double>(std::clock()) / CLOCKS_PER_SEC);
}
