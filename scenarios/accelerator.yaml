title: Encoding with and without a ternary accelerator
description: >
  A coin-cell node encodes a machine's status line every 10 s, on its own processor or on the Slim-Llama chip. How long does that take,
  and how much energy? The chip wakes and loads its weights for each sample, so it loses with the smallest model and wins with the others.
seed: accelerator
duration: 70 min
warmup: 10 min
nodes: { count: 1, gateways: 1, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 60 s } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: text, machine: { every: 10 s, matter: 10 min, fault: { every: 7 d, lasts: 4 h } } }
# The vectors come from a table, so every model sends the same messages, and only its cost differs.
encoder: { kind: table, file: data/machine-topics.csv, weights: ternary, operations: 1000000, size: 10363 B }
show: [energyByStateJ.cpu] # the processor's energy includes the accelerator's
protocols:
  resonance: { threshold: 0.2 }
sweep:
  together: # three of the transformers in findings/accelerator.yaml
    encoder.operations: [10000, 1000000, 30000000]
    encoder.size: [104 B, 10363 B, 310881 B]
  nodes.accelerator: [cpu, { kind: slim-llama, clock: 25 MHz }]
