title: Protocols over IEEE 802.15.4
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes: { count: 5, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: lpl }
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
  flood: { kind: resonance, threshold: 0.1, route: flood, ttl: 8 }
  resonance-por: { threshold: 0.1 }
  por: { radio: { listening: { kind: lpl, phase: independent } } }
sweep:
  radio.listening:
    [{ kind: lpl, phase: independent, afterCorruptCopy: listen }, { kind: lpl, phase: steered }, always-on]
  nodes.placement: [{ kind: grid, spacing: 25 m }, { kind: line, spacing: 40 m }]
  routing: [known, rpl]
  security: [none, link, tls]
  protocols.por.radio: [null] # it listens like the others
