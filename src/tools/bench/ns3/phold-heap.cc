// The hold model of ../phold.ts as a bare loop over std::priority_queue, without ns-3.
// Usage: phold-heap PENDING EVENTS
#include <functional>
#include <queue>
#include <string>
#include <vector>

#include "report.hpp"
#include "xoshiro.hpp"

struct Event {
  double atS;
  std::uint32_t node;
  bool operator>(const Event& other) const { return atS > other.atS; }
};

int main(int, char** words) {
  const std::uint32_t nodes = std::stoul(words[1]);
  const std::uint64_t events = std::stoull(words[2]);
  Xoshiro chance(12345);
  std::priority_queue<Event, std::vector<Event>, std::greater<>> queue;
  for (std::uint32_t node = 0; node < nodes; node++) queue.push({chance.exponential(), node});

  std::vector<std::uint32_t> firedOf(nodes);
  std::uint32_t hash = 0;
  for (std::uint64_t fired = 0; fired < events; fired++) {
    const auto [nowS, node] = queue.top();
    queue.pop();
    firedOf[node]++;
    hash = hash * 31 + node;
    queue.push({nowS + chance.exponential(), chance.below(nodes)});
  }
  report(R"("deliveries":{},"check":{})", events, hash);
}
