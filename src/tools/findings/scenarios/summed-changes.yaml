title: One distance over four quantities, against a deadband for each
description: >
  One node beside its gateway replays four columns of a room's log. Resonance's filter compares their mean change, and MQTT-SN each
  one's own, all as shares of their ranges in the log. Which sends fewer updates for the same error?
seed: summed-changes
nodes: { count: 1, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 30 min } }
sensor:
  kind: quantities
  file: room.csv
  quantities:
    - { name: s1_temp, range: [24.94, 26.38] }
    - { name: s2_temp, range: [24.75, 29] }
    - { name: s3_temp, range: [24.44, 26.19] }
    - { name: s4_temp, range: [24.94, 26.56] }
reporting: { silence: off }
encoder: { kind: level-bundle, dimensions: 1536 }
protocols:
  mqtt-sn: { delta: 0.1 }
  resonance: { threshold: 0.025, route: tree }
sweep:
  protocols.mqtt-sn.delta: [0.05, 0.07, 0.1, 0.14, 0.2, 0.28, 0.4]
  protocols.resonance.threshold: [0.035, 0.05, 0.07]
repeat: { seeds: 1 }
