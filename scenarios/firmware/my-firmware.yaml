title: my-firmware against MQTT
description: Twelve vibration sensors with coin cells in a hall. Run make first.
seed: first
duration: 30 min
nodes: { count: 12, mains: relays, placement: { kind: grid, spacing: 40 m, columns: 4 } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  my-firmware: { firmware: ./my-firmware.wasm, env: { DELTA: 6 } }
  mqtt:
