// IEEE 802.15.4 radios with ns-3's default channel: log-distance loss with exponent 3, at 0 dBm.
#pragma once
#include <ns3/core-module.h>
#include <ns3/lr-wpan-module.h>
#include <ns3/mobility-module.h>
#include <ns3/network-module.h>
#include <ns3/propagation-module.h>
#include <ns3/spectrum-module.h>

#include <vector>

// Later versions than Debian's 3.37 moved lr-wpan into this namespace.
namespace ns3::lrwpan {}
using namespace ns3;
using namespace ns3::lrwpan;

constexpr std::uint16_t PAN = 1;

inline Ptr<LrWpanNetDevice> radioOf(const NetDeviceContainer& radios, std::uint32_t node) {
  return DynamicCast<LrWpanNetDevice>(radios.Get(node));
}

// Creates a node with a radio at each place. The node at index i gets the short address i + 1.
inline NetDeviceContainer installRadios(const std::vector<Vector>& places) {
  NodeContainer nodes;
  nodes.Create(places.size());
  const auto positions = CreateObject<ListPositionAllocator>();
  for (const Vector& place : places) positions->Add(place);
  MobilityHelper mobility;
  mobility.SetPositionAllocator(positions);
  mobility.Install(nodes);

  const auto channel = CreateObject<SingleModelSpectrumChannel>();
  channel->AddPropagationLossModel(CreateObject<LogDistancePropagationLossModel>());
  channel->SetPropagationDelayModel(CreateObject<ConstantSpeedPropagationDelayModel>());
  // Skipping distant receivers makes ns-3 several times faster on large grids. The signals left out are 13 dB below the noise.
  channel->SetAttribute("MaxLossDb", DoubleValue(120));
  // The helper disposes of its channel when it is destroyed.
  static LrWpanHelper helper;
  helper.SetChannel(channel);
  const NetDeviceContainer radios = helper.Install(nodes);

  for (std::uint32_t node = 0; node < places.size(); node++) {
    const std::uint8_t bytes[] = {static_cast<std::uint8_t>((node + 1) >> 8), static_cast<std::uint8_t>(node + 1)};
    Mac16Address address;
    address.CopyFrom(bytes);
    radioOf(radios, node)->GetMac()->SetPanId(PAN);
    radioOf(radios, node)->GetMac()->SetShortAddress(address);
  }
  return radios;
}

inline void sendFrame(Ptr<LrWpanMac> mac, Mac16Address to, Ptr<Packet> payload) {
  McpsDataRequestParams request;
  request.m_srcAddrMode = SHORT_ADDR;
  request.m_dstAddrMode = SHORT_ADDR;
  request.m_dstPanId = PAN;
  request.m_dstAddr = to;
  request.m_txOptions = to.IsBroadcast() ? TX_OPTION_NONE : TX_OPTION_ACK;
  mac->McpsDataRequest(request, payload);
}
