title: A custom MAC on host.phy
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 1 min
warmup: 0 s
nodes: { count: 5, bootSpread: 1 s, placement: { kind: grid, spacing: 40 m } }
radio: { kind: ieee802154, listening: always-on }
channel: { environment: factory }
traffic: { kind: poisson, every: 500 ms, size: 20 B }
audience: sink
protocols:
  csma-ca: { from: ../../../../scenarios/own/csma-ca.ts }
sweep:
  nodes.placement.kind: [grid, line]
  protocols.csma-ca.retries: [3, 0]
