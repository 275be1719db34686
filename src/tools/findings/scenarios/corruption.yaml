title: V-Frames under undetected corruption
description: >
  Six sleepy sensors reach the gateway directly, and one message in a hundred is corrupted without the link layer noticing. Does a
  V-Frame's CRC let the semantic filter last longer within the limits than bare Protobuf does?
seed: corruption
duration: 8 h
warmup: 2 h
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
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
faults:
  - { kind: corrupted, who: gateways, at: 0 s, share: 1 % }
  - { kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols:
  tree: { kind: resonance, route: tree }
  framed-tree: { kind: resonance, route: tree, framing: v-frame }
tune: auto
repeat: { seeds: 12 }
