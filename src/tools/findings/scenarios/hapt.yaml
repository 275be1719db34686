title: Features, vectors or labels on recorded activities
description: The radio and protocols of scenarios/findings/bearings.yaml. Each node plays all held-out people once.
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
verdict: # accuracy takes the place of the limits on error and missed alarms
  by: lifetime
  require: [accuracy >= 85 %, pdr >= 95 %, p90 latency <= 3 s]
protocols:
  resonance: { threshold: 0.5 }
  features: { kind: deadband, of: features, delta: 0.5 }
  labels: { kind: label-on-change, margin: 0.8 } # the classifier reads the encoder's vector
  feature-labels: { kind: label-on-change, of: features, margin: 0.8 } # the node runs no encoder
# Before bisection, vectors and features have 24 settings each, and each kind of labels 20.
# Vectors and features were also screened at 50 other settings each, and on a coarser grid with smoothing up to 0.7; the best are included.
sweep:
  protocols.resonance.threshold: [0.05, 0.19, 0.45]
  protocols.resonance.vector: [trit5, i8]
  protocols.features.delta: [0.15, 0.3, 0.5, 0.66, 0.8, 1]
  protocols.labels.margin: [0.2, 0.45, 0.7, 0.9, 0.99]
  protocols.feature-labels.margin: [0.2, 0.45, 0.7, 0.9, 0.99]
  together:
    protocols.resonance.filter.smoothing: [0, 0.1, 0.3, 0.35]
    protocols.features.filter.smoothing: [0, 0.1, 0.3, 0.35]
    protocols.labels.filter.smoothing: [0, 0.1, 0.3, 0.35]
    protocols.feature-labels.filter.smoothing: [0, 0.1, 0.3, 0.35]
repeat: { seeds: 3 }
