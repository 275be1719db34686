title: How should a vector be encoded?
description: >
  Sleeping sensors send the same vectors of 256 components in seven encodings, from one bit to four bytes per component.
  What does a denser one save? A deadband, which sends a plain number, is the baseline.
seed: vectors
duration: 6 h
nodes: { count: 20, gateways: 1, mains: relays, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 1 min }, queue: 32 } # room for all fragments
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 256, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
protocols:
  deadband: { delta: 6 Hz }
  trit5: { kind: resonance, threshold: 0.1, route: tree, vector: trit5 }
  ternary2: { kind: resonance, threshold: 0.1, route: tree, vector: ternary2 }
  sparse: { kind: resonance, threshold: 0.1, route: tree, vector: sparse }
  binary: { kind: resonance, threshold: 0.1, route: tree, vector: binary }
  i8: { kind: resonance, threshold: 0.1, route: tree, vector: i8 }
  f16: { kind: resonance, threshold: 0.1, route: tree, vector: f16 }
  float32: { kind: resonance, threshold: 0.1, route: tree, vector: float32 }
repeat: { seeds: 8 }
