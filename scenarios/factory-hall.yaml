title: Vibration monitoring in a factory hall
description: >
  Fifty vibration sensors with coin cells in a hall of 225 m by 100 m, and one central gateway, one or two hops away.
  Relays are mains-powered, as in Thread and Zigbee networks; all other nodes sleep and poll every 20 s, as Matter's
  sensors do (espressif/esp-matter, examples/icd_app, long idle time). Failures last two minutes on average, so each
  machine is sampled every 10 s. At this rate messages take a large share of the energy; with one sample in five
  minutes, the protocol hardly matters (studies/silence-mains.yaml).
seed: hall-1
duration: 2 h
nodes: { count: 50, board: nrf52840, gateways: 1, mains: relays, draws: [adxl362], placement: { kind: grid, spacing: 25 m, columns: 10 } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 20 s } }
channel: { environment: factory }
battery: { kind: cr2032, temperature: 20 °C }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt: { qos: 0 }
  mqtt-compact: { kind: mqtt, payload: compact }
  mqtt-deadband-compact: { kind: mqtt-deadband, delta: 6 Hz, payload: compact }
  mqtt-deadband: { delta: 6 Hz }
  mqtt-sn: { qos: -1, delta: 6 Hz, payload: compact }
  coap: { delta: 6 Hz, payload: compact }
  deadband: { delta: 6 Hz }
  resonance: { threshold: 0.1, ttl: 6, vector: trit5, route: flood }
  resonance-tree: { kind: resonance, threshold: 0.1, route: tree }
