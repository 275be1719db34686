title: TSCH, or low-power listening with locked phases (-por)?
description: >
  Twenty-four machines report changes to a gateway, along a tree or by flooding. `tree` and `flood` use TSCH, with Orchestra's cells
  spent on unicast or on broadcast. `tree-por` and `flood-por` use phase-locked low-power listening, at a similar idle energy. What
  still arrives if a jammer destroys 90 % of the frames on channel 26? Low-power listening uses only that channel, and TSCH four.
seed: tsch
duration: 190 min
warmup: 130 min
nodes: { count: 24, board: nrf52840, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 45 m, columns: 6 } }
radio: { kind: ieee802154, listening: { kind: lpl, phase: steered, interval: 125 ms } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
protocols:
  tree:
    kind: resonance
    threshold: 0.1
    route: tree
    radio: { listening: { kind: tsch, schedule: { kind: orchestra, unicastSlotframe: 37, broadcastSlotframe: 997 } } }
  tree-por: { kind: resonance-por, threshold: 0.1, route: tree, phase: { guard: 10 ms } }
  flood:
    kind: resonance
    threshold: 0.1
    route: flood
    ttl: 6
    radio: { listening: { kind: tsch, schedule: { kind: orchestra, unicastSlotframe: 997, broadcastSlotframe: 37 } } }
  flood-por: { kind: resonance-por, threshold: 0.1, route: flood, ttl: 6, phase: { guard: 10 ms } }
sweep:
  faults:
    - [&wander { kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
    - [*wander, { kind: jammed, who: { x: [-1 km, 1 km], y: [-1 km, 1 km] }, channels: [26], share: 90 %, at: 130 min }]
repeat: { seeds: 4 }
