title: What does it cost if a Raspberry Pi of a cluster restarts?
description: >
  Raspberry Pis run Llama 3.2 3B: one alone, or two or four that share its layers. After 30 s the fourth is down for
  20 s. A split that needs it produces no token, restarts the request after a timeout, and loses the partial answer.
seed: cluster-lost-machine
duration: 5 min
nodes: { count: 4, prefix: pi, board: raspberry-pi-5, mains: [pi-1, pi-2, pi-3, pi-4], bootSpread: 0 s }
topology: { kind: complete, link: { kind: switched, network: gigabit } }
protocols:
  one-pi: { kind: inference, model: llama-3.2-3b, split: one-machine, prompt: 20 }
  two-pis: { kind: inference, model: llama-3.2-3b, split: pipeline, machines: [pi-1, pi-2], prompt: 20 }
  four-pis: { kind: inference, model: llama-3.2-3b, split: pipeline, prompt: 20 }
faults:
  - { who: [pi-4], at: 30 s, for: 20 s }
repeat: { seeds: 4 }
