# The phase lock needs a wider guard.
title: Neighbours in a tunnel, with clocks that wander
seed: wander
duration: 6 h
warmup: 2 h
nodes: { count: 24, gateways: 1, clockDrift: 20 ppm, placement: { kind: line, spacing: 36 m, gateway: middle } }
radio: { kind: ieee802154, txPower: 8 dBm }
channel: { environment: office, pathLoss: { shadowing: 3 dB } }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
audience: { who: all, hops: 2, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 }, grace: 60 s }
faults: [{ kind: clock, who: all, pick: 8, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols:
  flood: { kind: deadband, route: flood }
tune: { seeds: 12 }
