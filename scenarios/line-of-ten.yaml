title: Gossip among ten nodes, in a line with random chords
description: >
  The published gossip demonstration: ten nodes in a line, with further links at random. Does an event reach "the whole mesh in
  less than 100 ms"? The PDR is the share of nodes reached, and the spread is the time to the last of them. With the published TTL
  of 3, some nodes never hear of each other, and the warnings show that. `resonance-ttl-9` reaches all.
seed: line-of-ten
duration: 10 min
warmup: 0 s
nodes: { count: 10, prefix: node, bootSpread: 0 s }
topology:
  kind: chords
  probability: 0.3
  medium: point-to-point
  link: { kind: ideal, latency: [1 ms, 10 ms] }
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: { who: all, grace: 0 s }
show: [max spread]
protocols:
  resonance: { threshold: 0.35, ttl: 3, vector: trit5 }
  resonance-ttl-9: { kind: resonance, threshold: 0.35, ttl: 9, vector: trit5 }
  deadband: { delta: 5 Hz, ttl: 3 }
  send-all: { ttl: 3 }
