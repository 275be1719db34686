# npx resonance sweep scenarios/classics/trickle.yaml --out out/trickle
title: Trickle's short-listen problem
description: >
  Transmissions per interval in one lossless cell, with k = 1 and intervals that are not synchronised. They grow as √n,
  but stay below 2 if nodes only listen in the first half of an interval.
duration: 53 min
warmup: 3 min
nodes: { count: 4, gateways: 0 }
topology: { kind: complete, medium: broadcast, link: { kind: ideal, latency: 1 ms } }
protocols:
  no-listening: { from: ./trickle.ts, listen: 0 }
  listen-only-half: { from: ./trickle.ts, listen: 0.5 }
sweep: { nodes.count: [4, 8, 16, 32, 64, 128, 256] }
repeat: { seeds: 10 }
references:
  - label: √(2n/π)
    source: the asymptote of the O(√n) growth that Levis, Patel, Culler and Shenker found, NSDI 2004
    protocol: no-listening
    metric: recorded.transmissions.mean
    against: nodes.count
    points: [[4, 1.596], [8, 2.257], [16, 3.192], [32, 4.514], [64, 6.383], [128, 9.027], [256, 12.766]]
  - label: bound 2k
    source: Levis et al., 2004
    protocol: listen-only-half
    metric: recorded.transmissions.mean
    against: nodes.count
    points: [[4, 2], [256, 2]]
