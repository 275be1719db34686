title: Only replay carries node-1's messages beyond their hop limit in the control run, which is no defect
duration: 29 min
nodes: { count: 5 }
topology: { kind: line, link: { kind: lossy, loss: { kind: bernoulli, rate: 2 % } }, medium: point-to-point }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { testAlarms: off, who: all, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 1 min }
protocols:
  send-all: null
seed: s1084469932
check: { recovery: 15 min }
faults:
  - { kind: replaying, who: [node-4], at: 793 s, interval: 1 min, age: 1 min }
