title: Alignment and phase locking without a gateway, over IEEE 802.15.4
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 90 min
warmup: 0 s
nodes: { count: 6, gateways: 0 }
topology: { kind: line }
radio: { kind: ieee802154, listening: { kind: lpl, phase: steered } }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: all, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 2 min }
protocols:
  stack: { kind: resonance, threshold: 0.1, ttl: 8, alignment: { anchors: 32 }, framing: v-frame, phase: {} }
sweep:
  topology.kind: [line, ring, complete]
  nodes.bootSpread: [10 s, 5 min]
