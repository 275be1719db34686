title: Generated traffic in a Bluetooth mesh
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 40 s
warmup: 0 s
nodes: { count: 4, bootSpread: 1 s, placement: { kind: grid, spacing: 8 m } }
radio: ble
channel: { environment: office }
traffic: { kind: poisson, every: 1 s, size: 8 B }
audience: sink
protocols:
  bluetooth-mesh:
sweep:
  traffic:
    - { kind: poisson, every: 1 s, size: 8 B }
    - { kind: periodic, every: 1 s, jitter: 500 ms, size: 6 B }
    - { kind: saturated, size: 8 B }
  nodes.placement.spacing: [8 m, 20 m]
