title: Features, vectors or labels on recorded activities
description: The radio and protocols of bearing-radios.yaml. Each node plays all held-out people once.
seed: hapt
warmup: 1 min
nodes: { count: 2, gateways: 1, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
channel: { environment: factory }
battery: cr2032
sensor:
  {
    kind: windows,
    file: hapt.csv.gz,
    channels: [x, y, z],
    rate: 25 Hz,
    window: 2 s,
    every: 1 s,
    node: run,
    group: group,
    state: state,
  }
encoder: { kind: trained, model: encoder.json, features: { bands: 0 } } # here bands would add bytes to the rival, and no accuracy
protocols:
  features: { kind: deadband, of: features, delta: 0.5 }
  label-on-change: { margin: 0.8 }
  resonance: { threshold: 0.15, vector: i8 }
sweep:
  protocols.features.delta: [0.3, 0.5, 0.7, 0.85, 1, 1.3]
  protocols.label-on-change.margin: [0, 0.8, 0.95, 0.99, 0.999]
  protocols.resonance.threshold: [0.1, 0.2, 0.35, 0.5, 0.65, 0.8]
repeat: { seeds: 5 }
