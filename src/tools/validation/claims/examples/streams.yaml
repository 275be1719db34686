title: Hidden states over a lossy link
duration: 1 min
warmup: 0 s
nodes: { count: 1, bootSpread: 0 s }
topology: { kind: line, link: { kind: lossy, retries: 0, loss: { kind: gilbert-elliott, rate: 5 %, burst: 50 ms } } }
sensor: { kind: vibration, every: 500 ms }
audience: sink
protocols:
  plain: { kind: latent-stream, tokens: 1 }
  zstd: { kind: latent-stream, tokens: 1, compress: true }
  sealed: { kind: latent-stream, tokens: 1, seal: true }
  one-stream: { kind: latent-stream, tokens: 1, streams: 1 }
  four-streams: { kind: latent-stream, tokens: 1, streams: 4 }
