title: TSCH or phase-locked low-power listening?
description: >
  Twenty-four machines report changes to a gateway over several hops, along a tree or by flooding. Each MAC runs at its defaults, and
  at the other's idle listening energy; there Orchestra spends its cells either on unicast or on broadcast. The jammer destroys 90 % of
  the frames on channel 26, which low-power listening uses and which is one of TSCH's four. Under TSCH, read the protocols without PoR,
  whose beacons have nothing to steer there.
seed: tsch
duration: 190 min
warmup: 130 min
nodes: { count: 24, board: nrf52840, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 55 m, columns: 6 } }
radio: { kind: ieee802154, listening: tsch }
channel: { environment: factory }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  tree: { kind: resonance, threshold: 0.1, route: tree }
  tree-por: { kind: resonance-por, threshold: 0.1, route: tree }
  flood: { kind: resonance, threshold: 0.1, route: flood, ttl: 6 }
  flood-por: { kind: resonance-por, threshold: 0.1, route: flood, ttl: 6 }
sweep:
  radio.listening:
    - { kind: lpl, phase: steered, interval: 125 ms }
    - { kind: tsch, schedule: { kind: orchestra, unicastSlotframe: 997, broadcastSlotframe: 37 } }
    - { kind: tsch, schedule: { kind: orchestra, unicastSlotframe: 37, broadcastSlotframe: 997 } }
    - { kind: lpl, phase: steered, interval: 42 ms }
    - { kind: tsch, schedule: orchestra }
  faults:
    - []
    - [{ kind: jammed, who: { x: [-1 km, 1 km], y: [-1 km, 1 km] }, channels: [26], share: 90 %, at: 130 min }]
repeat: { seeds: 5 }
