title: Lasting corruption turns each flooded copy into a new message, which no checksum can reveal
duration: 70 s
nodes: { count: 5 }
topology: { kind: complete, link: { kind: lossy, loss: 2 % }, medium: point-to-point }
sensor: { kind: vibration, every: 15 s }
audience: all
protocols:
  send-all: null
check: { recovery: 1 min }
faults:
  - { kind: corrupted, who: [node-3, node-5], at: 8 s, share: 100 % }
