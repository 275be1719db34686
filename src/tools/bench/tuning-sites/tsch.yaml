title: A pump station on TSCH
seed: tsch
duration: 4 h
warmup: 2 h
nodes: { count: 12, placement: { kind: grid, spacing: 45 m } }
radio: { kind: ieee802154, listening: tsch }
channel: { environment: office }
battery: 2-aa-alkaline
sensor:
  { kind: episodes, every: 60 s, baseline: 20, noise: 0.5, episode: { every: 2 h, lasts: 5 min, magnitude: [5, 10] } }
encoder: { kind: level-hdc, range: [8, 32] }
audience: { who: sink, tolerance: 2, alarm: { outside: [16, 24], hysteresis: 0 }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 5 s]
protocols: [mqtt-deadband, mqtt-sn, resonance]
tune: auto
