title: When does suppression pay with mains-powered routers?
description: >
  Sensors with coin cells send every reading, or only changes, over the same protocol. How much does suppression extend
  lifetime, by sampling period and poll interval? With MQTT over TCP, whose messages cost more, it saves more. Polls
  every 5 s and 20 s are those of Matter's devices (espressif/esp-matter, examples/icd_app), every 4 min that of
  Zephyr's OpenThread. Processor time per message is not counted (nodes.awake); with it, suppression saves more.
seed: silence
duration: 6 h
nodes: { count: 15, board: nrf52840, mains: relays, draws: [adxl362], placement: { kind: grid, spacing: 40 m, columns: 5 } }
radio: { kind: ieee802154, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 20 s } }
channel: { environment: factory }
battery: { kind: cr2032, temperature: 20 °C }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  every-reading: { kind: mqtt-sn, payload: compact }
  changes: { kind: mqtt-sn, payload: compact, delta: 6 Hz }
sweep:
  sensor.every: [10 s, 30 s, 1 min, 5 min, 15 min, 1 h]
  radio.leaves.pollInterval: [5 s, 20 s, 1 min, 4 min]
repeat: { seeds: 4 }
