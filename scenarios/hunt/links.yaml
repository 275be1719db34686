title: Protocols over lossy links
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
nodes: { count: 5 }
topology: { kind: ring, link: { kind: lossy, loss: 2 % } }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 1 min }
protocols:
  mqtt:
  mqtt-qos1: { kind: mqtt, qos: 1, cleanSession: false }
  mqtt-qos2: { kind: mqtt, qos: 2, cleanSession: false }
  mqtt-deadband: { delta: 6 }
  mqtt-sn: { qos: 1 }
  coap:
  coap-confirmable: { kind: coap, confirmable: true }
  send-all:
  deadband: { delta: 6 }
  prediction: { delta: 6 }
  resonance: { threshold: 0.1 }
  flood: { kind: resonance, threshold: 0.1, route: flood, ttl: 8 }
  plumtree: { kind: resonance, threshold: 0.1, route: flood, ttl: 8, forward: plumtree }
  resonance-aligned: { threshold: 0.1, alignment: { anchors: 32 } }
  latent-stream: { dimensions: 64, tokens: 2 }
sweep:
  topology.kind: [line, ring, complete]
  routing: [known, rpl]
  security: [none, link, tls]
  protocols.latent-stream.transport: [udp, tcp, quic]
  protocols.resonance-aligned.alignment.with: [gateway, neighbour]
