title: A sealed stream returns to a former parent, which holds an older session
duration: 26 min
nodes: { count: 4 }
topology: { kind: ring, link: { kind: lossy, loss: { kind: bernoulli, rate: 2 % } }, medium: broadcast }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { testAlarms: off, who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 1 min }
protocols: { latent-tcp: { kind: latent-stream, dimensions: 64, tokens: 2, transport: tcp, seal: true } }
routing: rpl
security: tls
seed: s533492901
check: { recovery: 15 min }
faults:
  - { kind: jammed, who: [node-1, node-2, node-3, node-4], at: 6.6 min, for: 163 s, share: 100 % }
  - { kind: jammed, who: [node-3], at: 471 s, for: 19 s, share: 10 % }
  - { kind: delayed, who: [node-3], at: 624 s, for: 11 s, by: 1 s, share: 100 % }
