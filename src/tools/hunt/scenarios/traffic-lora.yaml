title: Generated traffic in a LoRa mesh
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 20 min
warmup: 0 s
nodes: { count: 4, board: rak4631, placement: { kind: grid, spacing: 600 m } }
radio: { kind: lora, preset: MediumFast }
channel: { environment: open-field }
traffic: { kind: poisson, every: 30 s, size: 20 B }
audience: sink
protocols:
  # A saturated neighbour can hold up a relay for more than the default 160 packets; the late copy is then delivered again.
  meshtastic: { seenCache: 4096 }
  meshcore: { repeaters: 60 % }
sweep:
  together:
    traffic:
      - { kind: poisson, every: 30 s, size: 20 B }
      - { kind: on-off, every: 5 s, onTime: 15 s, offTime: 1 min, size: 6 B }
      - { kind: saturated, size: 171 B }
    # A saturated Meshtastic sender can starve those that relay for it, and faults decide which sender that is.
    protocols.meshtastic.hopLimit: [null, null, 0]
  nodes.placement.spacing: [600 m, 2 km]
  protocols.meshcore.to: [gateway, channel]
