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
encoder: { kind: trained, weights: float, model: float.json }
protocols:
  features: { kind: deadband, of: features, delta: 0.5 }
  label-on-change: { margin: 0.8 }
  resonance: { threshold: 0.15, vector: i8 }
  ternary: { kind: resonance, threshold: 0.05, vector: i8, encoder: { kind: trained, model: ternary.json } }
sweep:
  protocols.features.delta: [0.3, 0.5, 0.7, 0.85, 1, 1.3]
  protocols.label-on-change.margin: [0, 0.8, 0.95, 0.99, 0.999]
  protocols.resonance.threshold: [0.1, 0.2, 0.35, 0.5, 0.8, 1.1]
repeat: { seeds: 5 }
