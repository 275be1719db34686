title: Threshold by topology
description: How do messages, error and lifetime depend on the threshold, and on the layout of the nodes?
duration: 130 min
warmup: 10 min
nodes: { count: 24, placement: { kind: grid, spacing: 20 m } }
channel: { environment: office }
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: lpl, interval: 500 ms } }
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz,
  episode: { every: 1 h, lasts: 5 min, magnitude: [15 Hz, 30 Hz] } } # random jumps
protocols: { resonance: { threshold: 6 Hz } }
sweep:
  variants:
    layout:
      line: { nodes.placement: { kind: line, spacing: 20 m } }
      grid: {} # no change, since the file's own layout is a grid
      clusters: { nodes.placement: { kind: clusters, clusters: 4, radius: 10 m, width: 150 m, height: 150 m } }
      small-world: { topology: { kind: small-world, neighbours: 4, rewire: 10 % } }
  protocols.resonance.threshold: [1.5 Hz, 3 Hz, 6 Hz, 12 Hz]
repeat: { seeds: 6 }
