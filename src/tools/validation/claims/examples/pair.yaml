title: One node and its gateway on real sockets
duration: 3 s
warmup: 0 s
nodes: { count: 1, bootSpread: 0 s }
topology: line
sensor: { kind: vibration, every: 250 ms }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols:
  resonance: { threshold: 0.01, vector: trit5 }
  latent-stream: { tokens: 1, retryAfter: 200 ms }
