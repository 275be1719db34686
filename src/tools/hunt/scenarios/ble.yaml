title: Protocols over Bluetooth LE
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes: { count: 5, placement: { kind: grid, spacing: 8 m } }
radio: ble
channel: { environment: office }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 1 min }
protocols:
  bluetooth-mesh:
  low-power-nodes: { kind: bluetooth-mesh, relays: 50 %, poll: 10 s }
  send-all:
  deadband: { delta: 6 }
  prediction: { delta: 6 }
  resonance: { threshold: 0.1, vector: trit5 }
sweep:
  radio.scan: [gateways, relays]
  nodes.placement.spacing: [8 m, 20 m]
