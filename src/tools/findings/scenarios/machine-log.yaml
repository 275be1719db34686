title: Filters and alarms on the log of a machine's temperature
description: >
  One node beside its gateway replays the log once for each of five alarm limits. Does Resonance's filter still tie with an equal
  deadband, and how many alarms does each withhold?
seed: machine-log
nodes: { count: 1, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 30 min } }
battery: cr2032
sensor: { kind: csv, file: machine_temperature_system_failure.csv }
audience: { alarm: { above: 97.1, hysteresis: 2.5 }, grace: 5 min }
compare: { deadband: 5, only: [mqtt-sn, resonance] }
sweep:
  audience.alarm.above: [94.3, 95.6, 97.1, 98.4, 99.7]
  reporting.crossings: [filtered, sent]
repeat: { seeds: 1 }
