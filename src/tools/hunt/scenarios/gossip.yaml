title: Gossip over lossy links, with all nodes subscribed
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes: { count: 5 }
topology: { kind: ring, link: { kind: lossy, loss: 2 % } }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: all, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 1 min }
protocols:
  flood: { kind: resonance, threshold: 0.1, route: flood, ttl: 8, vector: trit5 }
  selective: { kind: resonance, threshold: 0.1, route: flood, ttl: 8, forward: plumtree }
  counter: { kind: resonance, threshold: 0.1, route: flood, ttl: 8, forward: counter, framing: v-frame, vector: trit5 }
  send-all: { ttl: 3 }
  prediction: { delta: 6 }
sweep:
  topology.kind: [line, ring, complete]
  together: # Plumtree needs point-to-point links
    topology.medium: [point-to-point, broadcast]
    protocols.selective.forward: [plumtree, probabilistic]
