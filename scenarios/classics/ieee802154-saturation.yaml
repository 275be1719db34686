# npx resonance sweep scenarios/classics/ieee802154-saturation.yaml --out out/ieee802154-saturation
title: IEEE 802.15.4 saturation
description: >
  Unslotted CSMA-CA with the standard's defaults; every node always has a frame for the gateway. Headers make each MPDU 117 B.
  ns-3 delivers less because its CCA misses a frame that ends within the 8 symbols, so more frames collide with ACKs.
duration: 21 s
warmup: 1 s
# Path loss is constant within 1 m, so all frames arrive with equal power.
nodes: { count: 5, bootSpread: 100 ms, placement: { kind: disc, radius: 0.1 m } }
channel: { environment: open-field, pathLoss: { shadowing: 0 dB }, fading: none, slowFading: { deviation: 0 dB } }
radio: { kind: ieee802154, listening: always-on, retries: 3 }
traffic: { kind: saturated, size: 86 B }
audience: sink
protocols: { send-all: { route: tree } }
show: [throughput]
sweep: { nodes.count: [1, 2, 5, 10, 20, 50] }
repeat: { seeds: 5 }
references:
  - label: ns-3 3.37
    source: our measurement of lr-wpan in Debian's ns-3 3.37-2; distinct frames received, mean of 5 runs
    metric: throughputBps
    against: nodes.count
    points: [[1, 104803], [2, 108952], [5, 109722], [10, 100393], [20, 81459], [50, 39092]]
  - label: ns-3 3.37, 8-symbol CCA
    source: the same, with one line changed so that a CCA includes the power at its start (LrWpanPhy::PlmeCcaRequest)
    metric: throughputBps
    against: nodes.count
    points: [[1, 104803], [2, 109942], [5, 115034], [10, 111119], [20, 92894], [50, 42560]]
