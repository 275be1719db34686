title: What does a coarser threshold save, and what does it miss?
description: >
  Twenty vibration sensors sample every 10 s, and sleep between their messages to a gateway. Each protocol runs over its own
  thresholds: how much lifetime does suppression gain, and from which threshold are alarms missed?
seed: thresholds
duration: 130 min
warmup: 10 min
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: sleepy-leaf, pollInterval: 1 min } } # every node reaches the gateway
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt-deadband: { delta: 6 Hz, payload: compact }
  resonance-tree: { kind: resonance, title: Resonance (filter), threshold: 0.1, route: tree }
sweep: # the values lie close together where the protocols are compared, at an error of about 2 Hz
  protocols.mqtt-deadband.delta: [3 Hz, 4.2 Hz, 4.5 Hz, 6 Hz, 12 Hz, 21 Hz]
  protocols.resonance-tree.threshold: [0.05, 0.07, 0.075, 0.1, 0.2, 0.35]
repeat: { seeds: 5 }
