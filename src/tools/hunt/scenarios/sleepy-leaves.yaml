title: Protocols over IEEE 802.15.4 with sleeping leaves
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes: { count: 5, mains: relays, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: always-on, leaves: sleepy-leaf }
channel: { environment: factory }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 1 min }
protocols:
  mqtt: { payload: json }
  mqtt-qos1: { kind: mqtt, qos: 1, cleanSession: false, payload: json }
  mqtt-qos2: { kind: mqtt, qos: 2, cleanSession: false, payload: json }
  mqtt-deadband: { delta: 6 }
  mqtt-sn: { qos: 1, payload: json }
  coap: { payload: json }
  coap-confirmable: { kind: coap, confirmable: true }
  send-all:
  deadband: { delta: 6 }
  prediction: { delta: 6 }
  resonance: { threshold: 0.1, vector: trit5 }
  mqtt-sn-sleeping: { kind: mqtt-sn, qos: 1, sleep: 2 min, payload: json }
sweep:
  radio.leaves: [{ kind: sleepy-leaf, pollInterval: 5 s }, sleepy-leaf, csl]
  nodes.placement: [{ kind: grid, spacing: 25 m }, { kind: line, spacing: 40 m }]
  routing: [known, rpl]
  security: [none, link, tls]
