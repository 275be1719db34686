title: How should a vector be encoded?
description: >
  The same states in seven encodings, from five components in a byte to four bytes for each: what does a denser vector save?
seed: vectors
duration: 6 h
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: factory }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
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
