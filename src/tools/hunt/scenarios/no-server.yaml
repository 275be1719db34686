title: Alignment without a gateway
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 70 min
warmup: 0 s
nodes: { count: 6, gateways: 0 }
topology: { kind: ring, link: { kind: lossy, loss: 2 % } }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: all, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 2 min }
protocols:
  bare: { kind: resonance, threshold: 0.1, ttl: 8, alignment: { anchors: 32, frame: 100 B } }
  stack:
    { kind: resonance, threshold: 0.1, ttl: 8, alignment: { anchors: 32, frame: 100 B }, framing: v-frame, phase: {} }
sweep:
  topology.kind: [line, ring, complete]
  topology.medium: [point-to-point, broadcast]
  topology.link.loss: [2 %, 20 %]
  nodes.bootSpread: [10 s, 5 min]
