title: Does the shape of a mesh matter?
description: >
  Thirty nodes that all subscribe to each other's changes, in a line, a ring, a grid, a small world and a random mesh, over links that lose
  5 % of all frames: how many learn of a change, and what does it take?
seed: topologies
duration: 2 h
nodes: { count: 30 }
topology: { kind: grid, link: { kind: lossy, bitRate: 250 kbit/s, loss: 5 % } }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: all
verdict: { by: pdr }
protocols:
  resonance: { threshold: 0.2, ttl: 10 }
  deadband: { delta: 12 Hz, ttl: 10 }
sweep:
  topology:
    - { kind: line, link: { kind: lossy, bitRate: 250 kbit/s, loss: 5 % } }
    - { kind: ring, link: { kind: lossy, bitRate: 250 kbit/s, loss: 5 % } }
    - { kind: grid, link: { kind: lossy, bitRate: 250 kbit/s, loss: 5 % } }
    - { kind: small-world, neighbours: 4, rewire: 20 %, link: { kind: lossy, bitRate: 250 kbit/s, loss: 5 % } }
    - { kind: random-regular, degree: 4, link: { kind: lossy, bitRate: 250 kbit/s, loss: 5 % } }
repeat: { seeds: 8 }
