title: What do fewer bits per element cost, and what do they save?
description: >
  A machine sends gpt2's hidden states of 8 tokens every second, over a link of 250 kbit/s with bursts of loss. With 8
  or 4 bits per element instead of 16, a state arrives sooner, but rounded. The adaptive sender uses fewer bits when it
  falls behind.
# The recording is the output of layer 6 of 12 of openai-community/gpt2 (MIT licence), at commit
# 607a30d783dfa663caf39e06633721c8d4cfcd7e, computed in float32 and saved as float16. Its input is the first 128 tokens of
# ../data/gpt2-prompt.txt, a model-written text. src/addons/language-models/README.md has the program that made it.
seed: precision
duration: 3 min
nodes: { count: 1, gateways: 1, bootSpread: 0 s }
topology: { kind: line, gateway: first, link: { kind: lossy, retries: 0, loss: { kind: gilbert-elliott, rate: 2 %, burst: 50 ms } } }
sensor: { kind: vibration, every: 1 s, probability: 0 }
protocols:
  f16: { kind: latent-stream, recording: ../data/gpt2-layer6.npy }
  i8: { kind: latent-stream, recording: ../data/gpt2-layer6.npy, precision: i8 }
  q4: { kind: latent-stream, recording: ../data/gpt2-layer6.npy, precision: q4 }
  adaptive: { kind: latent-stream, recording: ../data/gpt2-layer6.npy, precision: adaptive }
show: [mean rounding error]
sweep:
  topology.link.loss.rate: [1 %, 5 %, 10 %]
repeat: { seeds: 4 }
