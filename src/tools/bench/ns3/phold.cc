// The hold model of ../phold.ts on ns-3's PriorityQueue scheduler.
// Usage: phold PENDING EVENTS
#include <ns3/core-module.h>

#include <string>
#include <vector>

#include "report.hpp"
#include "xoshiro.hpp"

using namespace ns3;

namespace {
Xoshiro chance(12345);
std::vector<std::uint32_t> firedOf;
std::uint64_t events, fired;
std::uint32_t orderHash;

void hold(std::uint32_t node) {
  firedOf[node]++;
  orderHash = orderHash * 31 + node;
  if (++fired == events) report(R"("deliveries":{},"check":{})", fired, orderHash);
  const double delayS = chance.exponential();
  Simulator::Schedule(Seconds(delayS), &hold, chance.below(firedOf.size()));
}
}  // namespace

int main(int, char** words) {
  firedOf.resize(std::stoul(words[1]));
  events = std::stoull(words[2]);
  Simulator::SetScheduler(ObjectFactory("ns3::PriorityQueueScheduler"));
  for (std::uint32_t node = 0; node < firedOf.size(); node++)
    Simulator::Schedule(Seconds(chance.exponential()), &hold, node);
  Simulator::Run();
}
