title: Protocols in a LoRa mesh
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 1 h
warmup: 0 s
nodes: { count: 5, board: rak4631, placement: { kind: grid, spacing: 600 m } }
radio: { kind: lora, preset: ShortFast }
channel: { environment: open-field }
sensor: { kind: episodes, every: 1 min, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 2 min }
protocols:
  meshtastic: { report: { interval: 2 min }, publicChannel: false, messages: { to: node-1, every: 5 min } }
  meshcore: { report: { interval: 2 min }, repeaters: 60 % }
  mqtt-sn: { qos: 1, payload: compact }
  coap: { payload: compact }
  send-all:
  resonance: { threshold: 0.1, route: flood, vector: trit5 }
  meshtastic-roles:
    {
      kind: meshtastic,
      report: { interval: 2 min },
      publicChannel: false,
      roles: { routerLate: 30 %, sensor: 30 % },
      powerSaving: true,
    }
sweep:
  radio.preset: [ShortFast, MediumFast]
  nodes.placement.spacing: [600 m, 2 km]
  protocols.meshtastic.repeatReadings: [false, true]
  protocols.meshcore.to: [gateway, channel]
