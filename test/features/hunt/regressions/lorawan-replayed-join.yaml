title: A replayed Join-Request would reset the frame counters
duration: 15 min
nodes: { count: 5, board: rak4631, placement: { kind: grid, spacing: 200 m } }
radio: { kind: lora, preset: DR5, adaptive: false }
channel: { environment: open-field }
sensor: { kind: episodes, every: 3 min, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { testAlarms: off, who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 6 min }
protocols: { lorawan: { joins: true, networkServer: the-things-stack, deviceStack: loramac-node } }
seed: s1674801196
faults:
  - { kind: replaying, who: [node-2], at: 24 s, interval: 1 min, age: 5 min }
