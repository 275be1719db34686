# npx resonance sweep scenarios/classics/bianchi.yaml --out out/bianchi
title: Saturation throughput of IEEE 802.11 DCF
description: >
  Stations that all hear each other always have a frame for the gateway. As in Bianchi's model, the channel is
  ideal and all frames arrive with the same power, so none survives a collision.
seed: bianchi
duration: 21 s
warmup: 1 s
nodes: { count: 5, board: esp32, bootSpread: 0 s, placement: { kind: disc, radius: 0.4 m } }
radio: { kind: wifi, rate: 1 Mbit/s, sleep: off }
channel: { environment: open-field, pathLoss: { shadowing: 0 dB }, fading: none, slowFading: { deviation: 0 dB } }
traffic: { kind: saturated, size: 200 B }
audience: sink
protocols: { send-all: { route: tree } }
show: [throughput]
sweep: { nodes.count: [1, 2, 5, 10, 20, 30, 50] }
repeat: { seeds: 5 }
references:
  - label: Bianchi's model
    source: G. Bianchi, IEEE JSAC 18(3), 2000; basic access with W = 32 and m = 5, computed for frames of 2,248 µs
    metric: throughputBps
    against: nodes.count
    points: [[1, 547570], [2, 562032], [5, 545246], [10, 514687], [20, 477614], [30, 454217], [50, 422739]]
