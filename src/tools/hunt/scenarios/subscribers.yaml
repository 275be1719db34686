title: Nodes that subscribe at a broker
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes: { count: 5, gateways: 1, mains: relays, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: always-on, leaves: lpl }
channel: { environment: factory }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
audience: all
reporting: { silence: 1 min }
protocols:
  mqtt: { payload: json }
  mqtt-sn: { qos: 0, payload: json }
  mqtt-sn-impatient: { kind: mqtt-sn, qos: 1, retryAfter: 2 s }
  mqtt-sn-sleeping: { kind: mqtt-sn, qos: 1, sleep: 1 min, payload: json }
sweep:
  radio.leaves: [lpl, always-on]
  routing: [known, rpl]
  security: [none, tls]
