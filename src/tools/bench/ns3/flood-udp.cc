// Floods as a user of ns-3 would write them: datagrams of 100 bytes over IPv4 and point-to-point devices.
// Usage: flood-udp NODES
#include <ns3/core-module.h>
#include <ns3/internet-module.h>
#include <ns3/network-module.h>
#include <ns3/point-to-point-module.h>

#include <bitset>
#include <string>

#include "flood.hpp"
#include "report.hpp"

using namespace ns3;

namespace {
constexpr std::uint16_t PORT = 9;
std::uint64_t deliveries;

struct Peer {
  Ptr<Socket> socket;
  std::vector<InetSocketAddress> neighbours;
  std::bitset<FLOODS> seen;

  void forward(std::uint8_t flood, std::uint8_t hopsLeft) {
    if (seen[flood]) return;
    seen[flood] = true;
    if (hopsLeft == 0) return;
    const std::array<std::uint8_t, 100> payload{flood, static_cast<std::uint8_t>(hopsLeft - 1)};
    for (const auto& neighbour : neighbours) socket->SendTo(payload.data(), payload.size(), 0, neighbour);
  }

  void receive(Ptr<Socket>) {
    while (const Ptr<Packet> packet = socket->Recv()) {
      std::array<std::uint8_t, 2> header;
      packet->CopyData(header.data(), header.size());
      deliveries++;
      forward(header[0], header[1]);
    }
  }
};

NetDeviceContainer linkNodes(Ptr<Node> a, Ptr<Node> b, double delayS) {
  PointToPointHelper link;
  link.SetDeviceAttribute("DataRate", StringValue("1Gbps"));
  link.SetChannelAttribute("Delay", TimeValue(Seconds(delayS)));
  link.DisableFlowControl();
  NetDeviceContainer devices = link.Install(a, b);
  for (const std::uint32_t end : {0, 1}) {
    const auto loss = CreateObject<RateErrorModel>();
    loss->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
    loss->SetRate(LOSS);
    devices.Get(end)->SetAttribute("ReceiveErrorModel", PointerValue(loss));
  }
  return devices;
}
}  // namespace

int main(int, char** words) {
  std::vector<Peer> peers(std::stoul(words[1]));
  NodeContainer nodes;
  nodes.Create(peers.size());
  InternetStackHelper internet;
  internet.SetIpv6StackInstall(false);
  internet.SetRoutingHelper(Ipv4StaticRoutingHelper());
  internet.Install(nodes);
  for (std::uint32_t node = 0; auto& peer : peers) {
    peer.socket = Socket::CreateSocket(nodes.Get(node++), UdpSocketFactory::GetTypeId());
    peer.socket->Bind(InetSocketAddress(Ipv4Address::GetAny(), PORT));
    peer.socket->SetRecvCallback(MakeCallback(&Peer::receive, &peer));
  }

  Xoshiro chance(4242);
  Ipv4AddressHelper addresses("10.0.0.0", "255.255.255.252");
  for (const auto [a, b] : drawEdges(peers.size(), chance)) {
    const Ipv4InterfaceContainer ends = addresses.Assign(linkNodes(nodes.Get(a), nodes.Get(b), drawHopDelayS(chance)));
    addresses.NewNetwork();
    peers[a].neighbours.emplace_back(ends.GetAddress(1), PORT);
    peers[b].neighbours.emplace_back(ends.GetAddress(0), PORT);
  }
  for (std::uint32_t flood = 0; flood < FLOODS; flood++)
    Simulator::Schedule(Seconds(flood), &Peer::forward, &peers[chance.below(peers.size())], flood, HOP_LIMIT);
  Simulator::Stop(Seconds(FLOODS + 5));
  Simulator::Run();
  report(R"("deliveries":{})", deliveries);
}
