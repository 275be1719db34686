title: What do fewer bits an element cost, and what do they save?
description: >
  A machine sends a hidden state of 4,096 elements every half second, over a link of 250 kbit/s that loses some frames in bursts. With
  16 bits an element a state is on the air for most of that time; with 8 or 4 it is there sooner, and rounded. The answer is how long
  states take and by how much they are off, under "Met". Elements are Gaussian; with outliers, 8 bits are off by more.
seed: precision
duration: 10 min
nodes: { count: 1, gateways: 1 }
topology: { kind: line, gateway: first, link: { kind: lossy, retries: 0, loss: { kind: gilbert-elliott, rate: 2 %, burst: 50 ms } } }
sensor: { kind: vibration, every: 500 ms, probability: 0 }
protocols:
  f16: { kind: latent-stream, tokens: 2 }
  i8: { kind: latent-stream, tokens: 2, precision: i8 }
  q4: { kind: latent-stream, tokens: 2, precision: q4 }
  adaptive: { kind: latent-stream, tokens: 2, precision: adaptive }
expect: # 25 %, since four seeds that agree establish a share of no more than 44 %.
  - "f16: latency median > 200 ms in 25 % of seeds"
  - "i8, q4: latency median < 200 ms in 25 % of seeds"
  - "i8: rounding error mean < 1 % in 25 % of seeds"
  - "q4: rounding error mean < 10 % in 25 % of seeds"
  - "adaptive: rounding error mean < 5 % in 25 % of seeds"
sweep:
  topology.link.loss.rate: [1 %, 5 %, 10 %]
repeat: { seeds: 4 }
