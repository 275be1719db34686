# npx resonance sweep scenarios/classics/lorasim.yaml --out out/lorasim
title: LoRaSim
description: >
  How does the PDR fall as more nodes share one LoRa gateway? Setting SN1 of Bor et al. (2016). LoRaWAN's 13 B of
  headers make each frame 20 B.
duration: 6 h
warmup: 0 s
nodes: { count: 100, board: rak4631, placement: { kind: disc, radius: 99 m } }
radio: { kind: lora, preset: DR0, codingRate: 8, frequency: 868.1 MHz, dutyCycle: none, capture: lorasim, txPower: 14 dBm }
# The published 127.41 dB at 40 m, referred to 1 m: within the reference distance, the loss would be constant.
channel:
  environment: open-field
  pathLoss: { exponent: 2.08, referenceLoss: 94.09 dB, referenceDistance: 1 m, shadowing: 0 dB }
  fading: none
  slowFading: { deviation: 0 dB }
traffic: { kind: poisson, every: 1000 s, size: 7 B }
show: [pdr]
protocols: { lorawan: }
sweep: { nodes.count: [25, 50, 100, 200, 300, 400, 600] }
repeat: { seeds: 10 }
references:
  - label: LoRaSim's rules
    source: our own Monte Carlo model of the rules in Bor, Roedig, Voigt and Alonso, MSWiM 2016
    metric: deliveryRatio
    against: nodes.count
    points: [[25, 0.936], [50, 0.873], [100, 0.761], [200, 0.583], [300, 0.45], [400, 0.353], [600, 0.224]]
