title: Filters and alarms on a signal that drifts
description: >
  Six freezers, as in the guide to faults, sleep beside their gateway. Does Resonance's filter still tie with an equal deadband,
  and how many alarms does each withhold?
seed: drift
duration: 2 d
nodes: { count: 6, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 30 min } }
battery: cr2032
sensor:
  kind: episodes
  every: 10 s
  baseline: -20 °C
  noise: 0.05 °C
  cycle: { amplitude: 0.5 °C }
  episode: { every: 3 h, lasts: 40 min, rise: 20 min, magnitude: [2 °C, 6 °C], direction: up }
audience: { alarm: { above: -17.5 °C, hysteresis: 0.5 °C }, grace: 10 s }
compare: { deadband: 1 °C, only: [mqtt-sn, resonance] }
sweep:
  reporting.crossings: [filtered, sent]
repeat: { seeds: 4 }
