title: Which anchors align trained encoders (synthetic data)
description: >
  Six nodes run the three encoders of no-server.yaml over lossless links, and each subscribes to all others. How many anchors of each
  kind does it take until they understand each other? The anchors are in flash, so start-up plays no part; each seed draws other ones.
  The warnings are part of the answer: they name the anchors that are too few, or of no use.
seed: anchors
duration: 30 min
warmup: 1 min
nodes: { count: 6, gateways: 0, bootSpread: 0 s }
topology: complete
sensor: { kind: bearing, every: 10 s }
encoder:
  - { kind: trained, dimensions: 16, weights: ternary, model: ../data/bearing-encoder.json }
  - { kind: trained, dimensions: 32, weights: int8, seed: 2, filters: [12, 12], hidden: [48], steps: 1500, model: ../data/bearing-encoder-2.json }
  - { kind: trained, dimensions: 24, weights: ternary, seed: 3, filters: [8, 12, 12], steps: 2000, model: ../data/bearing-encoder-3.json }
audience: { who: all, grace: 0 s }
protocols:
  none: { kind: resonance, threshold: 0.1, vector: i8, ttl: 1 }
  vectors: { kind: resonance, threshold: 0.1, vector: i8, ttl: 1, alignment: { from: vectors, preloaded: true, residual: 2 } }
  noise: { kind: resonance, threshold: 0.1, vector: i8, ttl: 1, alignment: { from: noise, preloaded: true, residual: 2 } }
  recordings: { kind: resonance, threshold: 0.1, vector: i8, ttl: 1, alignment: { from: recordings, preloaded: true } }
  linear: { kind: resonance, threshold: 0.1, vector: i8, ttl: 1, alignment: { from: recordings, preloaded: true, map: linear } }
sweep:
  protocols.vectors.alignment.anchors: [4, 8, 16, 64, 1000]
  protocols.noise.alignment.anchors: [4, 8, 16, 64, 1000]
  protocols.recordings.alignment.anchors: [4, 8, 16, 64, 1000]
  protocols.linear.alignment.anchors: [4, 8, 16, 64, 1000]
repeat: { seeds: 10 }
