title: Which threshold is best?
description: >
  Twenty vibration sensors, each protocol over its own thresholds: above which are alarms missed, and what does suppression save
  until then?
seed: thresholds
duration: 6 h
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: factory }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt-deadband: { delta: 6 Hz, payload: compact }
  resonance-tree: { kind: resonance, threshold: 0.1, route: tree }
sweep:
  protocols.mqtt-deadband.delta: [3 Hz, 6 Hz, 9 Hz, 12 Hz, 18 Hz]
  protocols.resonance-tree.threshold: [0.05, 0.1, 0.15, 0.2, 0.3]
repeat: { seeds: 8 }
