title: Does the shape of a mesh matter?
description: >
  Thirty nodes flood their changes to each other in a line, a ring, a grid, a small world and a random mesh, over links that lose 5 %
  of all frames. Every node repeats every message, so the shape changes the lifetime little. How many messages arrive, and how late?
seed: topologies
duration: 3 h
warmup: 2 h # until the ends of the line have heard of each other
nodes: { count: 30 }
topology: { kind: grid, link: { loss: 5 % } }
radio: { kind: ieee802154, listening: lpl }
battery: cr2032
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: all
protocols:
  resonance: { threshold: 0.2, ttl: 30 }
  deadband: { delta: 12 Hz, ttl: 30 }
sweep:
  topology:
    - { kind: line, link: { loss: 5 % } }
    - { kind: ring, link: { loss: 5 % } }
    - { kind: grid, link: { loss: 5 % } }
    - { kind: small-world, neighbours: 4, rewire: 20 %, link: { loss: 5 % } }
    - { kind: random-regular, degree: 4, link: { loss: 5 % } }
repeat: { seeds: 4 }
