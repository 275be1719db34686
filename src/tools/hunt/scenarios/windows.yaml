title: States inferred from windows of a signal (synthetic data)
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes: { count: 5 }
topology: { kind: ring, link: { kind: lossy, loss: 2 % } }
sensor: { kind: bearing, every: 30 s }
encoder: { kind: trained, model: ../../../../scenarios/data/bearing-encoder.json }
audience: sink
reporting: { silence: 1 min }
protocols:
  features: { kind: deadband, of: features, delta: 0.5 }
  mqtt-deadband: { of: features, delta: 0.5 }
  label-on-change: { margin: 0.8 }
  resonance: { threshold: 0.15, vector: i8 }
sweep:
  topology.kind: [line, ring, complete]
