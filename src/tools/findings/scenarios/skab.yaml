title: Features, vectors or labels on a recorded pump
description: The network of hapt.yaml. The encoder has float weights, because the default ternary ones do not reach the accuracy of features.
seed: skab
warmup: 1 min
nodes: { count: 2, gateways: 1, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
channel: { environment: factory }
battery: cr2032
sensor:
  kind: windows
  file: skab.csv.gz
  channels:
    [accelerometer1rms, accelerometer2rms, current, pressure, temperature, thermocouple, voltage, volume_flow_raterms]
  rate: 1 Hz
  window: 16 s
  every: 2 s
  node: run
  group: group
  state: state
  # Groups 21 to 23, 29 and 30, and 31 and 32 share rows, so each set stays on one side. Otherwise this is the default, every third group.
  heldOut: [0, 3, 6, 9, 12, 15, 18, 20, 24, 27, 29, 30, 33]
encoder: { kind: trained, weights: float, model: float.json }
verdict: # accuracy takes the place of the limits on error and missed alarms
  by: lifetime
  # Two points below what vectors and features reach without a filter.
  require: [accuracy >= 73 %, pdr >= 95 %, p90 latency <= 3 s]
audience: { grace: 0 s }
protocols:
  resonance: { threshold: 0.5 }
  features: { kind: deadband, of: features, delta: 0.5 }
  labels: { kind: label-on-change, margin: 0.8 } # the classifier reads the encoder's vector
  feature-labels: { kind: label-on-change, of: features, margin: 0.8 } # the node runs no encoder
# Before bisection, vectors and features have 24 settings each, and each kind of labels 20.
# Vectors and features were also screened at 50 other settings each, which gained under 1 %.
sweep:
  protocols.resonance.threshold: [0.05, 0.3, 0.9]
  protocols.resonance.vector: [trit5, i8]
  protocols.features.delta: [0.15, 0.3, 0.5, 0.7, 1, 1.4]
  protocols.labels.margin: [0.2, 0.6, 0.9, 0.99, 0.999]
  protocols.feature-labels.margin: [0.2, 0.6, 0.9, 0.99, 0.999]
  together:
    protocols.resonance.filter.smoothing: [0, 0.4, 0.7, 0.85]
    protocols.features.filter.smoothing: [0, 0.4, 0.7, 0.85]
    protocols.labels.filter.smoothing: [0, 0.4, 0.7, 0.85]
    protocols.feature-labels.filter.smoothing: [0, 0.4, 0.7, 0.85]
repeat: { seeds: 3 }
