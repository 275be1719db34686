// The site of scenarios/classics/ieee802154-saturation.yaml: senders within 1 m of a receiver always have a frame for it.
// Usage: saturation SENDERS SEED
#include <numbers>
#include <set>
#include <string>

#include "radios.hpp"
#include "report.hpp"

namespace {
constexpr double WARMUP_S = 1;
constexpr double MEASURED_S = 20;
// With the MAC's 11 bytes, an MPDU has the scenario's 117.
constexpr std::uint32_t MSDU_BYTES = 106;
constexpr std::uint32_t PAYLOAD_BYTES = 86;
// A frame is repeated if its ACK is lost, and counts once.
std::set<std::uint64_t> received;

void count(McpsDataIndicationParams, Ptr<Packet> packet) {
  if (Now() >= Seconds(WARMUP_S)) received.insert(packet->GetUid());
}

void send(Ptr<LrWpanMac> mac) { sendFrame(mac, Mac16Address("00:01"), Create<Packet>(MSDU_BYTES)); }

void sendNext(Ptr<LrWpanMac> mac, McpsDataConfirmParams) { Simulator::ScheduleNow(&send, mac); }
}  // namespace

int main(int, char** words) {
  const std::uint32_t senders = std::stoul(words[1]);
  RngSeedManager::SetRun(std::stoul(words[2]));
  std::vector<Vector> places{{0, 0, 0}};
  for (std::uint32_t sender = 0; sender < senders; sender++) {
    const double angle = 2 * std::numbers::pi * sender / senders;
    places.emplace_back(0.1 * std::cos(angle), 0.1 * std::sin(angle), 0);
  }
  const NetDeviceContainer radios = installRadios(places);

  radioOf(radios, 0)->GetMac()->SetMcpsDataIndicationCallback(MakeCallback(&count));
  const auto startS = CreateObject<UniformRandomVariable>();
  for (std::uint32_t node = 1; node <= senders; node++) {
    const Ptr<LrWpanMac> mac = radioOf(radios, node)->GetMac();
    mac->SetMcpsDataConfirmCallback(MakeBoundCallback(&sendNext, mac));
    Simulator::Schedule(Seconds(startS->GetValue(0, 0.1)), &send, mac);
  }
  Simulator::Stop(Seconds(WARMUP_S + MEASURED_S));
  Simulator::Run();
  report(R"("throughputBps":{})", received.size() * PAYLOAD_BYTES * 8 / MEASURED_S);
}
