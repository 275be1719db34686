title: Where do vectors beat deadbands?
description: >
  Twenty machines, each with a temperature, a humidity and four bands of vibration. A deadband for each quantity detects
  the largest change, a vector of all six their mean change. Both send about as many messages, and last as long. The
  vector misses fewer faults that shift all quantities (together: 1), but far more that shift only one (0).
seed: several
duration: 1 d
nodes: { count: 20, gateways: 1, mains: relays, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 1 min } }
channel: { environment: factory }
battery: cr2032
sensor:
  kind: quantities
  quantities:
    - { name: temperature, unit: °C, range: [20, 100] }
    - { name: humidity, unit: "%", range: [20, 80] }
    - { name: vibration below 500 Hz, unit: mm/s, range: [0, 10] }
    - { name: vibration to 1 kHz, unit: mm/s, range: [0, 10] }
    - { name: vibration to 2 kHz, unit: mm/s, range: [0, 10] }
    - { name: vibration to 5 kHz, unit: mm/s, range: [0, 10] }
  machine: { every: 1 min, fault: { every: 6 h, lasts: 5 min, shift: [0.06, 0.12], together: 0.5 } }
audience: sink
protocols:
  mqtt-sn: { qos: -1, delta: 0.1, payload: compact }
  resonance-tree: { kind: resonance, title: Resonance (filter), threshold: 0.048, route: tree }
show: [missed alarms]
sweep:
  sensor.machine.fault.together: [0, 1]
repeat: { seeds: 8 }
