title: A conveyor whose drives all subscribe
description: Eighteen drives on coin cells, in two rows, each want the current of all others.
seed: conveyor
duration: 4 h
warmup: 2 h
nodes: { count: 18, gateways: 1, placement: { kind: grid, spacing: 16 m, columns: 9 } }
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 45 s,
    baseline: 10 A,
    noise: 0.3 A,
    episode: { every: 40 min, lasts: 3 min, magnitude: [3 A, 6 A] },
  }
encoder: { kind: level-hdc, range: [3 A, 17 A] }
audience: { who: all, tolerance: 1 A, alarm: { outside: [8 A, 12 A], hysteresis: 0 }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.045, pdr >= 97 %, missedAlarms <= 5 %, p90 latency <= 1500 ms]
protocols: [mqtt-deadband, mqtt-sn, resonance]
tune: auto
