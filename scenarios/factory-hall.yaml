title: Vibration monitoring in a factory hall
description: >
  What does a filter save? Fifty coin-cell sensors in a hall of 225 m by 100 m sample every 10 s, as failures last two minutes on
  average. Relays are mains-powered, and all other nodes sleep. Resonance's semantic filter suppresses most samples and multiplies
  the lifetime; a plain deadband does as well.
seed: hall-1
duration: 2 h
nodes: { count: 50, board: nrf52840, gateways: 1, mains: relays, draws: [adxl362], placement: { kind: grid, spacing: 25 m, columns: 10 } }
# Leaves poll as Matter's sensors do (espressif/esp-matter, examples/icd_app, long idle time).
radio: { kind: ieee802154, txPower: 0 dBm, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 20 s } }
channel: { environment: factory }
battery: { kind: cr2032, temperature: 20 °C }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt: { qos: 0, payload: json }
  mqtt-compact: { kind: mqtt, payload: compact }
  mqtt-deadband-compact: { kind: mqtt-deadband, delta: 6 Hz, payload: compact }
  mqtt-deadband: { delta: 6 Hz, payload: json }
  mqtt-sn: { qos: -1, delta: 6 Hz, payload: compact }
  coap: { delta: 6 Hz, payload: compact }
  deadband: { delta: 6 Hz }
  resonance: { title: Resonance (gossip), threshold: 6 Hz, ttl: 6, route: flood }
  resonance-tree: { kind: resonance, title: Resonance (filter), threshold: 6 Hz, route: tree }
