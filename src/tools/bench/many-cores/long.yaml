title: Runs of about a minute on 1,000 nodes
seed: long
duration: 18 d
warmup: 2 h
nodes: { count: 1000, gateways: 20, placement: { kind: grid, spacing: 22 m } }
radio: { kind: ieee802154, listening: { kind: lpl, afterCorruptCopy: listen } }
channel: { environment: office }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 2 h, lasts: 2 min } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { grace: 0 s }
protocols:
  mqtt-sn: { qos: 0, delta: 6.88 Hz, payload: json }
  tree: { kind: resonance, route: tree, vector: trit5 }
sweep: { protocols.tree.threshold: [0.1, 0.15] }
repeat: { seeds: 400 }
