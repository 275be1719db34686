title: Questions that nodes ask each other
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
nodes: { count: 5 }
topology: { kind: ring, link: { kind: lossy, loss: 2 % } }
sensor: { kind: text, questions: { every: 1 min } }
encoder: { kind: letter-grams, form: steps }
audience: sink
protocols:
  asking: { who: gateway, weights: 256 }
sweep:
  topology.kind: [line, ring, complete]
