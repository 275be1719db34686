title: my-accelerator with three protocols
description: Twelve vibration sensors in a hall, which encode with a chip of your own.
seed: first
duration: 1 h
nodes:
  count: 12
  mains: relays
  placement: { kind: grid, spacing: 20 m, columns: 4 }
  accelerator: { from: ./my-accelerator.ts, clock: 50 MHz }
encoder: { kind: level-hdc, dimensions: 96, range: [10 Hz, 90 Hz] }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  resonance: { title: Resonance (filter), threshold: 6 Hz }
  mqtt:
  mqtt-deadband: { delta: 6 Hz }
