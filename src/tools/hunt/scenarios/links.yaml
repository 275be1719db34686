title: Protocols over lossy links
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes: { count: 5 }
topology: { kind: ring, link: { kind: lossy, loss: 2 % } }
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
  resonance-aligned: { threshold: 0.1, alignment: { anchors: 32 } }
  latent-stream: { dimensions: 64, tokens: 2 }
  latent-tcp: { kind: latent-stream, dimensions: 64, tokens: 2, transport: tcp, seal: true }
  latent-quic: { kind: latent-stream, dimensions: 64, tokens: 2, transport: quic, parity: { data: 4, parity: 1 } }
  resonance-full: { threshold: 0.1, alignment: { anchors: 32 } }
  aligned-by-neighbour: { kind: resonance-aligned, threshold: 0.1, alignment: { anchors: 32, with: neighbour } }
  mqtt-brief: { kind: mqtt, qos: 1, connection: brief, batch: 1 min, retain: true, payload: compact }
  mqtt-sn-qos0: { kind: mqtt-sn, qos: 0, delta: 6 }
sweep:
  topology.kind: [line, ring, complete]
  topology.medium: [point-to-point, broadcast]
  routing: [known, rpl]
  security: [none, link, tls]
