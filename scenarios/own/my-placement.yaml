title: my-placement with three protocols
description: Twelve vibration sensors, at positions of your own.
seed: first
duration: 1 h
nodes:
  count: 12
  mains: relays
  placement: { from: ./my-placement.ts, radius: 30 m }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  deadband: { delta: 6 Hz }
  mqtt:
  mqtt-deadband: { delta: 6 Hz }
