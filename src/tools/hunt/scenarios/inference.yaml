title: A language model on several computers
description: A base for `resonance hunt`, which varies the faults and the settings under `sweep`.
duration: 2 min
nodes: { count: 4, board: raspberry-pi-4, mains: [node-1, node-2, node-3, node-4] }
topology: { kind: complete, link: { kind: switched, network: gigabit } }
protocols:
  inference: { model: tinyllama-1.1b, prompt: 8, answer: 8 }
sweep:
  protocols.inference.users: [1, 3]
