title: Temperature of a machine, from a log
description: >
  Eight sleeping sensors in a workshop replay a log, each with its own time offset. How many of its readings does a filter send
  (updates), and at what error? With one reading in five minutes, the lifetime gains little. The log is small and synthetic; use
  yours with --set sensor.file=… --set sensor.windows=….
seed: machine-temperature
nodes: { count: 8, board: nrf52840, gateways: 1, mains: relays, placement: { kind: grid, spacing: 25 m, columns: 3 } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 30 min } }
channel: { environment: factory }
battery: cr2032
sensor:
  kind: csv
  file: data/machine-temperature-sample.csv
  timestamp: timestamp
  value: value
  windows: data/machine-temperature-sample-windows.json
audience: { who: sink, tolerance: 6 °F, alarm: { outside: [80 °F, 100 °F] }, grace: 10 min }
reporting: { crossings: filtered } # the published filter; sent lets every reading pass that starts or ends an alarm
show: [updates] # the other messages are heartbeats
protocols:
  mqtt: { qos: 0, keepAlive: 10 min }
  mqtt-deadband: { delta: 6 °F }
  deadband: { delta: 6 °F }
  resonance: { title: Resonance (gossip), threshold: 6 °F, ttl: 6, route: flood }
  resonance-tree: { kind: resonance, title: Resonance (filter), threshold: 6 °F, route: tree }
