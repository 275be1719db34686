// The workload of ../ieee802154.ts: on a grid of 30 m, each node broadcasts 100 bytes a second with CSMA-CA.
// Usage: grid NODES SECONDS
#include <string>

#include "radios.hpp"
#include "report.hpp"
#include "xoshiro.hpp"

namespace {
constexpr double SPACING_M = 30;
std::uint64_t deliveries;

void count(McpsDataIndicationParams, Ptr<Packet>) { deliveries++; }

void broadcast(Ptr<LrWpanMac> mac) {
  sendFrame(mac, Mac16Address::GetBroadcast(), Create<Packet>(100));
  Simulator::Schedule(Seconds(1), &broadcast, mac);
}
}  // namespace

int main(int, char** words) {
  const std::uint32_t nodes = std::stoul(words[1]);
  const std::uint32_t columns = std::ceil(std::sqrt(nodes));
  std::vector<Vector> places;
  for (std::uint32_t node = 0; node < nodes; node++)
    places.emplace_back(node % columns * SPACING_M, node / columns * SPACING_M, 0);
  const NetDeviceContainer radios = installRadios(places);

  Xoshiro chance(99);
  for (std::uint32_t node = 0; node < nodes; node++) {
    const Ptr<LrWpanMac> mac = radioOf(radios, node)->GetMac();
    mac->SetMcpsDataIndicationCallback(MakeCallback(&count));
    Simulator::Schedule(Seconds(chance.uniform()), &broadcast, mac);
  }
  Simulator::Stop(Seconds(std::stod(words[2])));
  Simulator::Run();
  report(R"("deliveries":{})", deliveries);
}
