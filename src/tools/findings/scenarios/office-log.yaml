title: Filters and alarms on the log of an office's temperature
description: >
  One node beside its gateway replays the log once for each of five alarm limits. Does Resonance's filter still tie with an equal
  deadband, and how many alarms does each withhold?
seed: office-log
nodes: { count: 1, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 30 min } }
battery: cr2032
sensor: { kind: csv, file: ambient_temperature_system_failure.csv }
audience: { alarm: { above: 74.4, hysteresis: 1 }, grace: 1 h }
compare: { deadband: 2, only: [mqtt-sn, resonance] }
sweep:
  audience.alarm.above: [73.3, 73.9, 74.4, 75.1, 75.7]
  reporting.crossings: [filtered, sent]
repeat: { seeds: 1 }
