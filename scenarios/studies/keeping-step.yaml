title: Should sleeping nodes be phase-locked?
description: >
  Twenty-four machines in a hall report changes to each other. A receiver checks the channel every 125 ms, so a message
  is repeated for that long unless all check at the same time. Nodes can synchronise to each other (Proof-of-Resonance)
  or to the gateway's clock (as in FTSP, here with a flood every 40 min, which minimises its energy). The run lasts
  three days, since synchronisation takes four floods.
seed: step
duration: 72 h
nodes: { count: 24, board: nrf52840, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m, columns: 6 } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: factory }
battery: { kind: kibam, capacity: 2000 mAh }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  each-alone: { kind: resonance, threshold: 0.1, ttl: 6 }
  by-neighbours: { kind: resonance-por, threshold: 0.1, ttl: 6 }
  by-gateway: { kind: resonance-por, threshold: 0.1, ttl: 6, phase: { coupling: root, beacon: 40 min } }
sweep:
  sensor.episode.every: [4 h, 20 min]
repeat: { seeds: 4 }
