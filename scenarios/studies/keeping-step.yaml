title: Should sleeping nodes be phase-locked?
description: >
  Twenty-four machines in a hall report changes to each other. A receiver checks the channel every 125 ms, so a broadcast is repeated
  for that long unless all check at the same time. Nodes can synchronise to each other (Proof-of-Resonance) or to the gateway's clock
  (as in FTSP). What does that save, with rare and with frequent episodes?
seed: step
duration: 6 h
warmup: 2 h # following the gateway's clock takes several of its floods
nodes: { count: 24, board: nrf52840, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m, columns: 6 } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: factory }
battery: { kind: kibam, capacity: 2000 mAh }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
protocols:
  each-alone: { kind: resonance, threshold: 0.1, ttl: 6 }
  by-neighbours: { kind: resonance-por, threshold: 0.1, ttl: 6, phase: { beacon: 10 min, guard: 10 ms } }
  by-gateway: { kind: resonance-por, threshold: 0.1, ttl: 6, phase: { coupling: root, beacon: 10 min, guard: 10 ms } }
sweep:
  sensor.episode.every: [4 h, 20 min]
repeat: { seeds: 3 }
