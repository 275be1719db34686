# npx resonance sweep scenarios/classics/aloha.yaml --out out/aloha
title: Pure ALOHA
description: >
  LoRaWAN on one channel without capture or a duty cycle. A frame takes 1.712 s, so the load G runs from 0.1 to 2.
  Throughput peaks at 0.18, where G is 0.5.
duration: 6 h
warmup: 5 min
nodes: { count: 200, board: rak4631, placement: { kind: disc, radius: 99 m } }
radio: { kind: lora, preset: DR0, codingRate: 8, frequency: 868.1 MHz, dutyCycle: none, capture: none }
channel: { environment: open-field, pathLoss: { shadowing: 0 dB }, fading: none, slowFading: { deviation: 0 dB } }
traffic: { kind: poisson, every: 685 s, size: 7 B }
show: [normalised load, normalised throughput]
protocols: { lorawan: }
sweep: { traffic.every: [3424 s, 1370 s, 685 s, 457 s, 342 s, 228 s, 171 s] }
repeat: { seeds: 5 }
references:
  - label: G exp(−2G)
    source: N. Abramson, "The ALOHA System", AFIPS Fall Joint Computer Conference, 1970
    metric: normalisedThroughput
    against: normalisedLoad
    points: [[0, 0], [0.05, 0.0452], [0.1, 0.0819], [0.15, 0.1111], [0.2, 0.1341], [0.25, 0.1516], [0.3, 0.1646], [0.35, 0.1738], [0.4, 0.1797], [0.45, 0.183], [0.5, 0.1839], [0.6, 0.1807], [0.7, 0.1726], [0.8, 0.1615], [0.9, 0.1488], [1, 0.1353], [1.1, 0.1219], [1.2, 0.1089], [1.4, 0.0851], [1.6, 0.0652], [1.8, 0.0492], [2, 0.0366], [2.2, 0.027]]
