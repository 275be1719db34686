title: V-Frames under burst loss, with parity or retransmission
description: >
  Two machines in a line stream hidden states of 32 KB to a gateway, split into V-Frames. Links lose 2 % of all frames, in bursts
  of 50 ms (about one frame). How many states arrive complete (PDR) with Reed–Solomon parity, retransmission, both or neither, and
  for how many bytes?
seed: burst-1
duration: 1 h
nodes: { count: 2, board: nrf52840, gateways: 1, mains: [node-1, node-2] }
topology: { kind: line, gateway: first, link: { kind: lossy, retries: 0, loss: { kind: gilbert-elliott, rate: 2 %, burst: 50 ms } } }
sensor: { kind: vibration, every: 60 s }
audience: sink
show: [frames on air]
protocols:
  neither: { kind: latent-stream, title: unprotected, retransmit: false }
  parity: { kind: latent-stream, retransmit: false, parity: { data: 8, parity: 3 } }
  retransmission: { kind: latent-stream }
  both: { kind: latent-stream, parity: { data: 8, parity: 3 } }
