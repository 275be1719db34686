title: Why are eight Raspberry Pis slower than four?
description: >
  Eight Raspberry Pi 4 that share every layer of Llama 2 7B wrote 1.7 tokens a second, and four wrote 2.0
  (distributed-llama 0.1). Two possible causes are tried: a switch with small buffers, and one hot board that runs at
  600 instead of 1500 MHz. Either makes eight slower than four; the hot board comes close to the measured ratio.
seed: eight-boards
duration: 15 s
nodes: { count: 8, prefix: pi, board: raspberry-pi-4, mains: [pi-1, pi-2, pi-3, pi-4, pi-5, pi-6, pi-7, pi-8], bootSpread: 0 s }
topology: { kind: complete, link: { kind: switched, network: gigabit } }
protocols:
  four-pis: { kind: inference, model: llama-2-7b, split: tensor, machines: [pi-1, pi-2, pi-3, pi-4], states: i8, prompt: 1, sums: { perLayer: 4, through: first } }
  eight-pis: { kind: inference, model: llama-2-7b, split: tensor, states: i8, prompt: 1, sums: { perLayer: 4, through: first } }
sweep:
  nodes.groups:
    - []
    - [{ who: [pi-8], machine: { bandwidth: 1.6 GB/s } }]
  topology.link.buffer: [4 kB, 256 kB]
repeat: { seeds: 3 }
