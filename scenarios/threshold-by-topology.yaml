title: Threshold by topology
description: How do messages, error and lifetime depend on the threshold, in a line and a grid?
duration: 130 min
warmup: 10 min
nodes: { count: 24, placement: { kind: grid, spacing: 20 m } }
channel: { environment: office }
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: lpl, interval: 500 ms } }
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz,
  episode: { every: 1 h, lasts: 5 min, magnitude: [15 Hz, 30 Hz] } } # random jumps
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] } # turns readings into vectors
protocols: { resonance: { threshold: 0.1 } }
sweep:
  protocols.resonance.threshold: [0.02, 0.05, 0.1, 0.2]
  nodes.placement.kind: [line, grid]
repeat: { seeds: 5 }
