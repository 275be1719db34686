// Floods as bare callbacks on ns-3's PriorityQueue scheduler, without packets or devices.
// Usage: flood-callbacks NODES
#include <ns3/core-module.h>

#include <bitset>
#include <string>

#include "flood.hpp"
#include "report.hpp"

using namespace ns3;

namespace {
struct Peer {
  std::vector<std::uint32_t> neighbours;
  std::bitset<FLOODS> seen;
};

Xoshiro chance(4242);
std::vector<Peer> peers;
std::uint64_t deliveries;

void receive(std::uint32_t node, std::uint32_t flood, std::uint32_t hopsLeft) {
  deliveries += hopsLeft < HOP_LIMIT;
  auto& [neighbours, seen] = peers[node];
  if (seen[flood]) return;
  seen[flood] = true;
  if (hopsLeft == 0) return;
  for (const std::uint32_t neighbour : neighbours)
    if (chance.uniform() >= LOSS)
      Simulator::Schedule(Seconds(drawHopDelayS(chance)), &receive, neighbour, flood, hopsLeft - 1);
}
}  // namespace

int main(int, char** words) {
  peers.resize(std::stoul(words[1]));
  Simulator::SetScheduler(ObjectFactory("ns3::PriorityQueueScheduler"));
  for (const auto [a, b] : drawEdges(peers.size(), chance)) {
    peers[a].neighbours.push_back(b);
    peers[b].neighbours.push_back(a);
  }
  for (std::uint32_t flood = 0; flood < FLOODS; flood++)
    Simulator::Schedule(Seconds(flood), &receive, chance.below(peers.size()), flood, HOP_LIMIT);
  Simulator::Run();
  report(R"("deliveries":{})", deliveries);
}
