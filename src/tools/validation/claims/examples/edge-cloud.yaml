title: A language model split between a Raspberry Pi and a server on the internet
duration: 30 s
nodes:
  count: 2
  prefix: host
  board: raspberry-pi-5
  mains: [host-1, host-2]
  groups: [{ who: [host-2], board: pc-rtx-3090 }]
  bootSpread: 0 s
topology: { kind: complete, link: { kind: switched, network: internet } }
protocols:
  edge: { kind: inference, prompt: 10, split: one-machine, machines: [host-1] }
  hybrid: { kind: inference, prompt: 10, split: pipeline, layers: [4, 28] }
