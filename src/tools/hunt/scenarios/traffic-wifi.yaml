title: Contention for a Wi-Fi channel
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 10 s
warmup: 0 s
nodes: { count: 5, board: esp32, bootSpread: 100 ms, placement: { kind: grid, spacing: 5 m } }
radio: { kind: wifi, sleep: off }
channel: { environment: office }
traffic: { kind: poisson, every: 50 ms, size: 200 B }
audience: sink
protocols:
  send-all: { route: tree }
sweep:
  traffic:
    - { kind: poisson, every: 50 ms, size: 200 B }
    - { kind: on-off, every: 10 ms, onTime: 100 ms, offTime: 400 ms, size: 200 B }
    - { kind: saturated, size: 200 B }
  nodes.placement.spacing: [5 m, 30 m]
  radio.retries: [7, 1]
