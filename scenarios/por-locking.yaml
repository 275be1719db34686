title: Phase locking in a factory hall
description: >
  What does phase locking save? All nodes gossip their readings, once with independent wake-up phases, and once phase-locked by
  beacons (Proof-of-Resonance), so that a broadcast need not be repeated for a whole interval. `beacons-only` sends no readings,
  and shows the cost of the lock alone.
seed: hall-1
duration: 2 h
warmup: 1 min
nodes: { count: 24, board: nrf52840, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m, columns: 6 } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: factory }
battery: { kind: kibam, capacity: 2000 mAh }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
show: [residual jitter]
protocols:
  resonance: { threshold: 0.1, ttl: 6, vector: trit5 }
  resonance-por: { threshold: 0.1, ttl: 6, vector: trit5 }
  beacons-only: { kind: por }
