title: What does each part of the Resonance stack cost and save?
description: >
  One gateway's share of the campus in resonance-stack.yaml. `full` has all five parts and a ternary accelerator; each other
  variant switches one of them off, or replaces it. `bare` has the semantic filter alone. The accelerator's peak current also
  reduces the coin cell's usable charge.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: ablation
duration: 140 min
warmup: 80 min # a node whose first message was lost is unknown until its heartbeat
nodes: { count: 49, gateways: 1, board: nrf52840, accelerator: slim-llama, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: office, loss: { kind: gilbert-elliott, rate: 5 %, burst: 200 ms } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
protocols:
  mqtt:
  mqtt-deadband: { delta: 9 Hz }
  full:
    kind: resonance
    threshold: 0.15
    route: flood
    ttl: 3
    forward: &gossip { kind: probabilistic, probability: 0.4 }
    framing: v-frame
    alignment: &alignment { anchors: 192, encoders: 3, with: neighbour }
    phase: &phase { coupling: mean, guard: 10 ms }
  # A threshold below one level of the encoder: every change is sent.
  no-filter: { kind: resonance, threshold: 0.01, route: flood, ttl: 3, forward: *gossip, framing: v-frame, alignment: *alignment, phase: *phase }
  no-gossip: { kind: resonance, threshold: 0.15, route: tree, framing: v-frame, alignment: *alignment, phase: *phase }
  no-v-frames: { kind: resonance, threshold: 0.15, route: flood, ttl: 3, forward: *gossip, framing: protobuf, alignment: *alignment, phase: *phase }
  no-alignment: { kind: resonance, threshold: 0.15, route: flood, ttl: 3, forward: *gossip, framing: v-frame, alignment: off, phase: *phase }
  gateway-alignment: { kind: resonance, threshold: 0.15, route: flood, ttl: 3, forward: *gossip, framing: v-frame, alignment: { anchors: 192, encoders: 3, with: gateway }, phase: *phase, vector: i8 }
  no-phase-locking: { kind: resonance, threshold: 0.15, route: flood, ttl: 3, forward: *gossip, framing: v-frame, alignment: *alignment, phase: off }
  no-accelerator: { kind: resonance, threshold: 0.15, route: flood, ttl: 3, forward: *gossip, framing: v-frame, alignment: *alignment, phase: *phase, accelerator: cpu }
  bare: { kind: resonance, threshold: 0.15, route: tree, accelerator: cpu }
repeat: { seeds: 3 }
