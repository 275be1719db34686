title: Where do vectors beat deadbands?
description: >
  Twenty machines, each with a temperature, a humidity and four bands of vibration. A deadband for each quantity notices the largest
  change, a vector of all six their mean change; both are set so that they send about as many messages. Faults shift all quantities
  together, or a single one.
seed: several
duration: 1 d
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: factory }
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
encoder: { kind: level-bundle }
audience: sink
protocols:
  mqtt-sn: { qos: -1, delta: 0.1, payload: compact }
  resonance-tree: { kind: resonance, threshold: 0.048, route: tree }
sweep:
  sensor.machine.fault.together: [0, 1]
repeat: { seeds: 8 }
