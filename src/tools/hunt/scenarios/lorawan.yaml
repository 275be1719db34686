title: Protocols over LoRaWAN
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 3 h
warmup: 0 s
nodes: { count: 5, board: rak4631, placement: { kind: grid, spacing: 200 m } }
radio: { kind: lora, preset: DR5 }
channel: { environment: open-field }
sensor: { kind: episodes, every: 3 min, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 6 min }
protocols:
  lorawan:
  lorawan-confirmed: { kind: lorawan, joins: true, confirmed: true, transmissions: 3 }
  lorawan-abp: { kind: lorawan, joins: false }
  send-all:
  resonance: { threshold: 0.1, vector: trit5 }
sweep:
  radio.adaptive: [false, true]
  protocols.lorawan.networkServer: [the-things-stack, chirpstack]
  protocols.lorawan.deviceStack: [lora-basics-modem, loramac-node]
