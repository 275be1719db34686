title: Does the size of the network change the winner?
description: >
  The network of ablation.yaml, grown tenfold, with 50 nodes per gateway and all relays on batteries. `full` has all five parts of the
  Resonance stack, and `tree` the semantic filter alone. The routed protocols tie at every size, since idle listening dominates their
  energy. Only the flood's cost grows.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: scale
duration: 140 min
warmup: 80 min # a node whose first message was lost is unknown until its heartbeat
nodes: { count: 50, gateways: 1, board: nrf52840, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: office, loss: { kind: gilbert-elliott, rate: 5 %, burst: 200 ms } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
protocols:
  mqtt-deadband: { delta: 9 Hz, payload: compact } # the change that a threshold of 0.15 stands for
  mqtt-sn: { qos: 0, delta: 9 Hz }
  tree: { kind: resonance, threshold: 0.15, route: tree }
  full:
    kind: resonance
    threshold: 0.15
    route: flood
    ttl: 3
    forward: { kind: probabilistic, probability: 0.4 }
    framing: v-frame
    alignment: { anchors: 192, encoders: 3, with: neighbour }
    phase: { coupling: mean, guard: 10 ms }
verdict: { by: lifetime }
sweep:
  together:
    nodes.count: [50, 150, 500]
    nodes.gateways: [1, 3, 10]
repeat: { seeds: 3 }
