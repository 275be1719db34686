// The sites of ../../validation/models/ns3.ts: Poisson traffic to one receiver, over IPv6, 6LoWPAN and acknowledged frames.
// Usage: stack UDP|TCP BYTES MEAN_GAP_S LOSS WARMUP_S MEASURED_S SEED X_M Y_M [X_M Y_M …]
// The receiver stands at the origin. Every frame, ACKs included, is lost with the probability LOSS.
#include <ns3/internet-module.h>
#include <ns3/sixlowpan-module.h>

#include <algorithm>
#include <cstring>
#include <map>
#include <ranges>
#include <string>

#include "radios.hpp"
#include "report.hpp"

namespace {
constexpr std::uint16_t PORT = 1883;
// Messages on their way at the end get this long to arrive.
constexpr double SETTLING_S = 60;
// A sender that is farther from the receiver routes through the sender before it. The radio reaches about 100 m.
constexpr double RANGE_M = 100;

std::uint32_t messageBytes;
Time lastSend;
Ptr<ExponentialRandomVariable> gapS;
// A message starts with its index in this list.
std::vector<Time> sentAt;
std::map<std::uint32_t, double> latencyMsOf;
// TCP may split and join messages.
std::map<Ptr<Socket>, std::vector<std::uint8_t>> unreadOf;

void sendMessage(Ptr<Socket> socket) {
  if (Now() > lastSend) return;
  std::vector<std::uint8_t> message(messageBytes);
  const std::uint32_t index = sentAt.size();
  std::memcpy(message.data(), &index, sizeof index);
  sentAt.push_back(Now());
  socket->Send(message.data(), messageBytes, 0);
  Simulator::Schedule(Seconds(gapS->GetValue()), &sendMessage, socket);
}

void receive(Ptr<Socket> socket) {
  auto& unread = unreadOf[socket];
  for (Ptr<Packet> packet; (packet = socket->Recv()) && packet->GetSize() > 0;) {
    unread.resize(unread.size() + packet->GetSize());
    packet->CopyData(unread.data() + unread.size() - packet->GetSize(), packet->GetSize());
  }
  for (; unread.size() >= messageBytes; unread.erase(unread.begin(), unread.begin() + messageBytes)) {
    std::uint32_t index;
    std::memcpy(&index, unread.data(), sizeof index);
    latencyMsOf.try_emplace(index, 1000 * (Now() - sentAt.at(index)).GetSeconds());
  }
}

void acceptConnection(Ptr<Socket> socket, const Address&) { socket->SetRecvCallback(MakeCallback(&receive)); }

// Routes along a line of senders: up through the one before, and down through the one after.
void routeAlongLine(Ipv6InterfaceContainer& interfaces) {
  for (std::uint32_t node = 0; node < interfaces.GetN(); node++) {
    interfaces.SetForwarding(node, true);
    const auto [ipv6, interface] = interfaces.Get(node);
    const Ptr<Ipv6StaticRouting> routes = Ipv6StaticRoutingHelper().GetStaticRouting(ipv6);
    for (std::uint32_t target = 0; target < interfaces.GetN(); target++) {
      if (target == node) continue;
      // With a link-local next hop, ns-3 would choose a link-local source, which nobody forwards.
      const Ipv6Address next = interfaces.GetAddress(target < node ? node - 1 : node + 1, 1);
      routes->AddHostRouteTo(interfaces.GetAddress(target, 1), next, interface);
    }
  }
}

// Gives the radios their addresses. Returns the receiver's, which is link-local where nobody forwards.
Ipv6Address installNetwork(const NetDeviceContainer& radios, bool isLine) {
  InternetStackHelper internet;
  internet.SetIpv4StackInstall(false);
  internet.InstallAll();
  SixLowPanHelper sixLowPan;
  const NetDeviceContainer devices = sixLowPan.Install(radios);
  const Ipv6Address prefix("fd00::");
  Ipv6AddressHelper addresses(prefix, Ipv6Prefix(64));
  Ipv6InterfaceContainer interfaces = isLine ? addresses.Assign(devices) : addresses.AssignWithoutAddress(devices);
  NeighborCacheHelper().PopulateNeighborCache(interfaces);
  if (!isLine) return interfaces.GetLinkLocalAddress(0);
  sixLowPan.AddContext(devices, 0, Ipv6Prefix("fd00::", 64), Days(1));
  routeAlongLine(interfaces);
  return interfaces.GetAddress(0, 1);
}
}  // namespace

int main(int count, char** words) {
  const TypeId transport = words[1] == std::string("TCP") ? TcpSocketFactory::GetTypeId() : UdpSocketFactory::GetTypeId();
  messageBytes = std::stoul(words[2]);
  const double warmupS = std::stod(words[5]);
  lastSend = Seconds(warmupS + std::stod(words[6]));
  RngSeedManager::SetRun(std::stoul(words[7]));
  gapS = CreateObjectWithAttributes<ExponentialRandomVariable>("Mean", DoubleValue(std::stod(words[3])));
  std::vector<Vector> places{{0, 0, 0}};
  for (int word = 8; word + 1 < count; word += 2) places.emplace_back(std::stod(words[word]), std::stod(words[word + 1]), 0);

  Config::SetDefault("ns3::Icmpv6L4Protocol::DAD", BooleanValue(false));
  Config::SetDefault("ns3::Ipv6L3Protocol::SendIcmpv6Redirect", BooleanValue(false));
  Config::SetDefault("ns3::TcpSocket::DelAckCount", UintegerValue(1));
  Config::SetDefault("ns3::TcpSocketBase::Timestamp", BooleanValue(false));
  Config::SetDefault("ns3::TcpSocketBase::Sack", BooleanValue(false));
  const NetDeviceContainer radios = installRadios(places);
  for (std::uint32_t node = 0; node < places.size(); node++) {
    const auto loss = CreateObject<RateErrorModel>();
    loss->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
    loss->SetRate(std::stod(words[4]));
    radioOf(radios, node)->GetPhy()->SetPostReceptionErrorModel(loss);
  }
  const Inet6SocketAddress receiver(installNetwork(radios, places.back().GetLength() > RANGE_M), PORT);

  const Ptr<Socket> sink = Socket::CreateSocket(NodeList::GetNode(0), transport);
  sink->Bind(Inet6SocketAddress(Ipv6Address::GetAny(), PORT));
  sink->Listen();
  sink->SetAcceptCallback(MakeNullCallback<bool, Ptr<Socket>, const Address&>(), MakeCallback(&acceptConnection));
  sink->SetRecvCallback(MakeCallback(&receive));
  for (std::uint32_t index = 1; index < places.size(); index++) {
    const Ptr<Node> node = NodeList::GetNode(index);
    const Ptr<Socket> socket = Socket::CreateSocket(node, transport);
    socket->Bind6();
    socket->BindToNetDevice(node->GetObject<Ipv6>()->GetNetDevice(1));
    Simulator::Schedule(Seconds(2 + index), [=] { socket->Connect(receiver); });
    Simulator::Schedule(Seconds(warmupS + gapS->GetValue()), &sendMessage, socket);
  }
  Simulator::Stop(lastSend + Seconds(SETTLING_S));
  Simulator::Run();

  auto latenciesMs = latencyMsOf | std::views::values | std::ranges::to<std::vector>();
  std::ranges::sort(latenciesMs);
  report(R"("pdrPercent":{},"medianMs":{})", 100.0 * latenciesMs.size() / sentAt.size(),
         latenciesMs.at((latenciesMs.size() - 1) / 2));
}
