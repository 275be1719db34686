title: Protocols over Wi-Fi
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes: { count: 5, board: esp32, placement: { kind: grid, spacing: 5 m } }
radio: { kind: wifi, link: esp-now, sleep: deep }
channel: { environment: office }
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
sweep:
  radio.sleep: [deep, light, off]
  security: [none, tls]
