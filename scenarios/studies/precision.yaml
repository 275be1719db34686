title: What do fewer bits per element cost, and what do they save?
description: >
  A machine sends a hidden state of 4,096 elements every 700 ms, over a link of 250 kbit/s with bursts of loss. With 8
  or 4 bits per element instead of 16, a state arrives sooner, but rounded. The adaptive sender uses fewer bits when it
  falls behind. Elements are Gaussian; outliers would raise the rounding error.
seed: precision
duration: 3 min
nodes: { count: 1, gateways: 1, bootSpread: 0 s }
topology: { kind: line, gateway: first, link: { kind: lossy, retries: 0, loss: { kind: gilbert-elliott, rate: 2 %, burst: 50 ms } } }
sensor: { kind: vibration, every: 700 ms, probability: 0 }
protocols:
  f16: { kind: latent-stream, tokens: 2 }
  i8: { kind: latent-stream, tokens: 2, precision: i8 }
  q4: { kind: latent-stream, tokens: 2, precision: q4 }
  adaptive: { kind: latent-stream, tokens: 2, precision: adaptive }
show: [mean rounding error]
sweep:
  topology.link.loss.rate: [1 %, 5 %, 10 %]
repeat: { seeds: 4 }
