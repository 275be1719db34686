title: my-encoder with three protocols
description: Twelve vibration sensors in a hall, with an encoder of your own.
seed: first
duration: 1 h
nodes: { count: 12, mains: relays, placement: { kind: grid, spacing: 20 m, columns: 4 } }
encoder: { from: ./my-encoder.ts, dimensions: 32 }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  resonance: { title: Resonance (filter), threshold: 0.15 }
  mqtt:
  mqtt-deadband: { delta: 6 Hz }
