title: Features, vectors or labels on bearings, each at its best (synthetic data)
description: >
  Six sensors classify the vibration of machines, one hop from a gateway. Which lasts longest at an accuracy of 90 %: envelope
  features, an encoder's vectors, or a label from either? The findings repeat this on four radios.
seed: bearings
duration: 9 h
warmup: 1 h
nodes: { count: 6, gateways: 1, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: bearing, every: 20 s }
encoder:
  kind: trained
  dimensions: 16
  weights: ternary
  model: ../data/bearing-envelope.json
  features: # envelope analysis for shafts at 23 to 30 Hz
    statistics: false
    bands: [[16 Hz, 39 Hz]] # the shaft's tone, and a bin on each side
    envelope: [[23 Hz, 30 Hz], [83 Hz, 108 Hz], [126 Hz, 162 Hz]] # shaft rate, BPFO, BPFI
verdict: # accuracy takes the place of the limits on error and missed alarms
  by: lifetime
  require: [accuracy >= 90 %, pdr >= 95 %, p90 latency <= 3 s]
audience: { grace: 0 s }
protocols:
  resonance: { threshold: 0.5 }
  features: { kind: deadband, of: features, delta: 0.5 }
  labels: { kind: label-on-change, margin: 0.8 } # the classifier reads the encoder's vector
  feature-labels: { kind: label-on-change, of: features, margin: 0.8 } # the node runs no encoder
# Before bisection, vectors and features have 24 settings each, and each kind of labels 20.
# Vectors and features were also screened at 50 other settings each on LoRa, and on a coarser grid; the best are included.
sweep:
  protocols.resonance.threshold: [0.7, 0.91, 1.1]
  protocols.resonance.vector: [trit5, i8]
  protocols.features.delta: [0.6, 0.7, 0.8, 0.87, 0.9, 1.1]
  protocols.labels.margin: [0.5, 0.9, 0.97, 0.99, 0.999]
  protocols.feature-labels.margin: [0.5, 0.9, 0.97, 0.99, 0.999]
  together:
    protocols.resonance.filter.smoothing: [0, 0.1, 0.15, 0.4]
    protocols.features.filter.smoothing: [0, 0.1, 0.15, 0.4]
    protocols.labels.filter.smoothing: [0, 0.1, 0.15, 0.4]
    protocols.feature-labels.filter.smoothing: [0, 0.1, 0.15, 0.4]
repeat: { seeds: 4 }
