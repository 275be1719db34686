# npx resonance sweep scenarios/classics/gossip.yaml --out out/gossip
title: The bimodal reach of gossip
description: GOSSIP1(0.65, 4) on a 20 × 50 grid, 2,000 floods from the middle of a short edge. Three in five reach over 80 % of the nodes; the others die out anywhere on the way.
duration: 4000 s
warmup: 0 s
nodes:
  count: 1000
  gateways: 0
  bootSpread: 0 s
  clockDrift: 0 ppm
  samplingPhase: aligned
  groups: [{ who: [node-451], traffic: { kind: periodic, every: 10 s, size: 8 B } }]
topology: { kind: grid, columns: 50, medium: broadcast, link: ideal }
audience: all
protocols: { gossip: { from: ./gossip.ts, p: 0.65, k: 4 } }
show: [reach.below20, reach.below80]
repeat: { seeds: 5 }
references:
  - label: GOSSIP1's rules
    source: our own Monte Carlo model (20,000 runs) of the rules in Haas, Halpern and Li, INFOCOM 2002
    metric: reach
    points: [[10, 0.038], [20, 0.099], [30, 0.151], [40, 0.202], [50, 0.251], [60, 0.296], [70, 0.34], [80, 0.403], [90, 0.635]]
