# Quiet timers and the objective function of0 pay only together.
title: Nodes that move in and out of their gateway's range
seed: moving
duration: 190 min
warmup: 70 min
nodes:
  count: 16
  gateways: 1
  clockDrift: 20 ppm
  placement: { kind: random, width: 270 m, height: 270 m }
  mobility: { kind: gauss-markov, speed: 1 m/s, every: 10 s } # random waypoint would gather nodes around the gateway
outOfRange: simulate
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
# Moving nodes are costly to simulate, so the runs are short. Episodes are frequent enough for a steady estimate of the error.
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 1 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols: { mqtt-sn }
tune: { seeds: 8 }
