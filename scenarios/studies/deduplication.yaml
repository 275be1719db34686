title: What does semantic deduplication save, and what does it miss?
description: >
  Twenty-five sensors, 42 m apart, report to one gateway, and about one or most of them see each episode. Relays and the gateway drop a
  state that is close to one of the last 1 or 8 that they accepted, for ever or for 30 s. A vector has no location, so they also drop
  other nodes' alarms. The warnings about unheard nodes and missing estimates are this study's subject.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: deduplication
duration: 3 h
warmup: 1 h
nodes: { count: 25, gateways: 1, placement: { kind: grid, spacing: 42 m, columns: 5 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz], radius: 56 m } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  deadband: { delta: 9 Hz }
  no-dedup: { kind: resonance, threshold: 0.15, route: tree }
  dedup-1: { kind: resonance, threshold: 0.15, route: tree, semanticDedup: 1 }
  dedup-8: { kind: resonance, threshold: 0.15, route: tree, semanticDedup: 8 }
  dedup-30s: { kind: resonance, threshold: 0.15, route: tree, semanticDedup: 8, semanticDedupFor: 30 s }
  flood: { kind: resonance, threshold: 0.15, route: flood }
  flood-dedup-1: { kind: resonance, threshold: 0.15, route: flood, semanticDedup: 1 }
  flood-dedup-30s: { kind: resonance, threshold: 0.15, route: flood, semanticDedup: 8, semanticDedupFor: 30 s }
sweep:
  sensor.episode.radius: [14 m, 140 m]
repeat: { seeds: 4 }
