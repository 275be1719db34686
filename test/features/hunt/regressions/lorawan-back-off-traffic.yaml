title: A reboot restarts the join back-off of a deaf LoRaWAN device, which is no defect
duration: 175 min
nodes: { count: 1, board: rak4631, placement: { kind: grid, spacing: 200 m } }
radio: { kind: lora, preset: DR5, adaptive: false }
channel: { environment: open-field }
sensor: { kind: episodes, every: 3 min, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { testAlarms: off, who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 6 min }
protocols:
  lorawan: { networkServer: the-things-stack, deviceStack: loramac-node }
seed: s672413595
check: { recovery: 90 min }
faults:
  - { kind: down, who: [node-1], at: 1924 s, for: 12 s, memory: lost }
  - { kind: jammed, who: [node-1], at: 1924 s, share: 100 % }
  - { kind: partition, who: [node-1], at: 3917 s, for: 1129 s, way: in, share: 10 % }
