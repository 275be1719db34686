title: The central node fails, or the network splits
description: >
  Twenty-five nodes each want every other node's readings. The gateway is MQTT's broker, and introduces Resonance's common space.
  It fails for good, or the half without it is cut off for ten minutes. What do subscribers still learn?
  The warning that MQTT delivers nothing without its broker is this study's subject.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: server-failure
duration: 50 min
warmup: 20 min
nodes: { count: 25, gateways: 1, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
reporting: { silence: 15 min }
protocols:
  mqtt-deadband: { delta: 6 Hz, payload: compact, retain: true }
  resonance:
    threshold: 0.1
    ttl: 5
    framing: v-frame
    alignment: { anchors: 192, encoders: 3 }
    phase: { coupling: mean, guard: 10 ms }
sweep:
  faults:
    - [&wander { kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
    - [*wander, { who: gateways, at: 20 min }]
    - [*wander, { kind: partition, who: { x: [60 m, 200 m], y: [-50 m, 200 m] }, at: 25 min, for: 10 min }]
repeat: { seeds: 5 }
