title: my-firmware against MQTT
description: Twelve sensors with coin cells in a hall. Run make first.
seed: first
duration: 30 min
nodes: { count: 12, mains: relays, placement: { kind: grid, spacing: 40 m, columns: 4 } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: vibration, every: 10 s }
protocols:
  my-firmware: { firmware: ./my-firmware.wasm, env: { INTERVAL_S: 60 } }
  mqtt:
