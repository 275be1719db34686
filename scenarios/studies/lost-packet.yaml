title: Does one lost packet hold up the others?
description: >
  A machine sends a hidden state of 512 bytes to the next one fifty times a second, over a link with a round trip of 100 ms, which
  loses some packets, each by itself. With tcp and quic, losses are found and repeated alike; with tcp a lost packet also holds up all
  that follow, with quic its own state alone. With udp the receiver asks for what is missing. The answer is how long the slowest tenth of
  the states takes, under "Met"; a state alone takes 58 ms.
seed: lost-packet
duration: 3 min
nodes: { count: 1, gateways: 1 }
topology: { kind: line, gateway: first, link: { kind: lossy, latency: 50 ms, bitRate: 1 Mbit/s, retries: 0, queue: 64, loss: 1 % } }
sensor: { kind: vibration, every: 20 ms, probability: 0 }
protocols:
  udp: { kind: latent-stream, dimensions: 256, tokens: 1, streams: 32 }
  tcp: { kind: latent-stream, transport: tcp, dimensions: 256, tokens: 1, streams: 32 }
  quic: { kind: latent-stream, transport: quic, dimensions: 256, tokens: 1, streams: 32 }
expect: # 25 %, since four seeds that agree establish a share of no more than 44 %.
  - "udp, quic: latency p90 < 100 ms in 25 % of seeds"
  - "tcp: latency p90 > 100 ms in 25 % of seeds"
sweep:
  topology.link.loss: [1 %, 3 %]
repeat: { seeds: 4 }
