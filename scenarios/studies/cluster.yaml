title: Can four Raspberry Pis run Llama 3 8B faster than one?
description: >
  One of them computes everything; or each has a quarter of the layers, and sends the state of a token to the next; or all compute a part
  of every layer, and add up their parts over the network. States travel as published frames, as bare numbers, in 8 bits, or as JSON over
  HTTP.
seed: cluster
duration: 40 s
nodes: { count: 4, prefix: pi, board: raspberry-pi-5, mains: [pi-1, pi-2, pi-3, pi-4], bootSpread: 0 s }
topology: { kind: complete, link: { kind: switched, network: gigabit } }
protocols:
  one-pi: { kind: inference, split: one-machine }
  pipeline: { kind: inference, split: pipeline }
  pipeline-bare: { kind: inference, split: pipeline, format: tensor }
  pipeline-8-bit: { kind: inference, split: pipeline, states: i8 }
  pipeline-json: { kind: inference, split: pipeline, format: json }
  tensor: { kind: inference, split: tensor }
repeat: { seeds: 4 }
