title: Does one lost packet hold up the others?
description: >
  A machine sends 50 hidden states a second, of 512 bytes each, over a lossy link with a round trip of 100 ms. A state
  takes 58 ms. TCP and QUIC retransmit alike, but with TCP a lost packet also holds up those behind it, which raises the
  p90 latency. Over UDP, the receiver asks for what is missing.
seed: lost-packet
duration: 1 min
nodes: { count: 1, gateways: 1, bootSpread: 0 s }
topology: { kind: line, gateway: first, link: { kind: lossy, latency: 50 ms, bitRate: 1 Mbit/s, retries: 0, queue: 64, loss: 1 % } }
sensor: { kind: vibration, every: 20 ms, probability: 0 }
protocols:
  udp: { kind: latent-stream, dimensions: 256, tokens: 1, streams: 32 }
  tcp: { kind: latent-stream, transport: tcp, dimensions: 256, tokens: 1, streams: 32 }
  quic: { kind: latent-stream, transport: quic, dimensions: 256, tokens: 1, streams: 32 }
show: [p90 latency, p99 latency]
sweep:
  topology.link.loss: [1 %, 3 %]
repeat: { seeds: 4 }
