title: What does neighbour discovery cost?
description: >
  Thirty nodes rebuild their RPL routes after a power cut. Compare the 20 minutes around it with RPL without a cut, and
  with known routes, which cost nothing.
seed: discovery
duration: 50 min
warmup: 30 min # RPL's Trickle timers slow down
nodes: { count: 30, board: nrf52840, gateways: 1, placement: { kind: grid, spacing: 32 m, columns: 6 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: factory }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols:
  send-all: { route: tree }
routing: rpl
faults:
  - { who: all, at: 31 min, for: 10 s }
sweep:
  together:
    routing: [rpl, rpl, known]
    faults: [[{ who: all, at: 31 min, for: 10 s }], [], []]
repeat: { seeds: 4 }
