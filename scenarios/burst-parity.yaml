title: Parity against bursts
description: >
  Two pipeline machines in a line send hidden states of 32 KB to a gateway. Links lose 5 % of all frames, in bursts of
  50 ms (about one frame). Does Reed–Solomon parity help, in addition to retransmission or instead of it? `neither`
  shows how many states arrive complete without loss recovery.
seed: burst-1
duration: 1 h
nodes: { count: 2, board: nrf52840, gateways: 1 }
topology: { kind: line, gateway: first, link: { kind: lossy, retries: 0, loss: { kind: gilbert-elliott, rate: 5 %, burst: 50 ms } } }
battery: { kind: linear, capacity: 2000 mAh }
sensor: { kind: vibration, every: 60 s }
audience: sink
verdict: { by: pdr }
protocols:
  neither: { kind: latent-stream, retransmit: false }
  parity: { kind: latent-stream, retransmit: false, parity: { data: 8, parity: 3 } }
  retransmission: { kind: latent-stream }
  both: { kind: latent-stream, parity: { data: 8, parity: 3 } }
