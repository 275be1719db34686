title: MQTT.js and Aedes against the built-in MQTT
description: Twenty vibration sensors with coin cells in a hall. The programs need the packages mqtt and aedes.
seed: first
duration: 1 h
nodes: { count: 20, mains: relays, placement: { kind: grid, spacing: 40 m, columns: 5 } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt-js: { program: ./sensor.ts, gatewayProgram: ./broker.ts, env: { QOS: 1, KEEPALIVE_S: 60 } }
  mqtt: { qos: 1, keepAlive: 60 s, payload: json }
