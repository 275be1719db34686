title: Alignment of unlike encoders on recorded activities
description: >
  Two nodes subscribe to each other over a lossless link. One encoder was trained on labels, and the other to reconstruct its input's
  features. Each seed draws other anchors.
seed: hapt-anchors
warmup: 1 min
nodes: { count: 2, gateways: 0, bootSpread: 0 s }
topology: complete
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
encoder:
  - { kind: trained, model: labels.json }
  - { kind: trained, objective: reconstruction, model: reconstruction.json }
audience: { who: all, grace: 0 s }
protocols:
  noise:
    {
      kind: resonance,
      threshold: 0.02,
      vector: i8,
      ttl: 1,
      alignment: { from: noise, anchors: 64, preloaded: true, residual: 2 },
    }
  recordings:
    {
      kind: resonance,
      threshold: 0.02,
      vector: i8,
      ttl: 1,
      alignment: { from: recordings, anchors: 64, preloaded: true, residual: 2 },
    }
  linear:
    {
      kind: resonance,
      threshold: 0.02,
      vector: i8,
      ttl: 1,
      alignment: { from: recordings, anchors: 64, preloaded: true, residual: 2, map: linear },
    }
repeat: { seeds: 10 }
