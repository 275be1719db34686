title: A meadow on LoRaWAN
description: Twenty soil probes within 3 km of one gateway.
seed: meadow
duration: 60 h
warmup: 24 h
nodes: { count: 20, board: rak4631, gateways: 1, placement: { kind: disc, radius: 3 km } }
radio: { kind: lora }
channel: { environment: open-field }
battery: { kind: linear, capacity: 220 mAh }
sensor:
  { kind: episodes, every: 5 min, baseline: 30, noise: 1, episode: { every: 12 h, lasts: 1 h, magnitude: [8, 15] } }
encoder: { kind: level-hdc, range: [10, 50] }
audience: { who: sink, tolerance: 3, alarm: { outside: [25, 35], hysteresis: 0 }, grace: 15 min }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 90 %, missedAlarms <= 5 %, p90 latency <= 10 s]
protocols: [mqtt-deadband, mqtt-sn, resonance]
tune: auto
