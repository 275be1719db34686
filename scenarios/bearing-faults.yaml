title: Bearing faults from vibration (synthetic data)
description: >
  Twelve coin-cell sensors each record a burst of vibration every five seconds, and the sink must know whether the machine is healthy,
  out of balance, or has a bearing defect. Is it best to send the samples, envelope features, a learnt vector or a label?
  The signals come from a model, not from real machines. `resonance train` on this file rewrites the encoder.
seed: bearings
duration: 80 min
warmup: 1 min
nodes: { count: 12, gateways: 1, placement: { kind: grid, spacing: 8 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: bearing }
encoder:
  kind: trained
  dimensions: 16
  weights: ternary
  model: ./data/bearing-envelope.json
  features: # envelope analysis for shafts at 23 to 30 Hz
    statistics: false
    bands: [[16 Hz, 39 Hz]] # the shaft's tone, and a bin on each side
    envelope: [[23 Hz, 30 Hz], [83 Hz, 108 Hz], [126 Hz, 162 Hz]] # shaft rate, BPFO, BPFI
verdict: { by: lifetime, require: [accuracy >= 95 %] }
protocols:
  send-all:
  channels: { kind: deadband, of: channels, delta: 3 }
  features: { kind: deadband, of: features, delta: 0.5 }
  mqtt-sn: { qos: 0, of: features, delta: 0.5 }
  label-on-change: { margin: 0.8 }
  feature-labels: { kind: label-on-change, of: features, margin: 0.8 }
  resonance: { title: Resonance (filter), threshold: 0.15, vector: i8 }
sweep:
  protocols.channels.delta: [1.4, 1.8, 2.2]
  protocols.features.delta: [0.5, 0.7, 0.77, 0.85, 1]
  protocols.mqtt-sn.delta: [0.5, 0.7, 0.77, 0.85, 1]
  protocols.label-on-change.margin: [0.8, 0.99, 0.999]
  protocols.feature-labels.margin: [0.8, 0.99, 0.999]
  protocols.resonance.threshold: [0.2, 0.35, 0.5, 0.8, 1.1]
repeat: { seeds: 4 }
