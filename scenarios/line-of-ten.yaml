title: Ten nodes, a line with random chords
description: >
  The mesh of the published gossip demonstration: ten nodes in a line, further links between pairs at random, TTL 3.
  Which nodes receive an event, and how fast? The published claim is "the whole mesh in less than 100 ms".
seed: line-of-ten
duration: 10 min
nodes: { count: 10, prefix: node }
topology:
  kind: chords
  probability: 0.3
  medium: point-to-point
  link: { kind: ideal, latency: [1 ms, 10 ms] }
sensor: { kind: vibration, every: 10 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: all
protocols:
  resonance: { threshold: 0.35, ttl: 3 }
  deadband: { delta: 5 Hz, ttl: 3 }
  send-all: { ttl: 3 }
