title: The filter's gain against the sampling rate
description: >
  Six sensors of near.yaml reach the gateway directly, and sleep between their messages. How much longer do they last with a
  deadband or the semantic filter than if they send every sample, with each protocol tuned at each rate?
seed: filtering
duration: 3 h
warmup: 1 h
nodes: { count: 6, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf } }
channel: { environment: office }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols:
  every-sample: { kind: mqtt-sn, delta: 0 Hz }
  mqtt-sn:
  tree: { kind: resonance, route: tree }
sweep:
  sensor.every: [1 s, 3 s, 10 s, 60 s]
tune: { seeds: 8 }
repeat: { seeds: 8 }
