title: When does suppression pay with mains-powered routers?
description: >
  Sensors with coin cells send every reading, or only changes, over the same protocol. How much does suppression extend
  lifetime, by sampling period and poll interval? Processor time per message is not counted (nodes.awake); with it,
  suppression saves more.
seed: silence
duration: 255 min
warmup: 15 min # nodes connect with their first reading
nodes: { count: 15, board: nrf52840, mains: relays, draws: [adxl362], placement: { kind: grid, spacing: 40 m, columns: 5 } }
radio: { kind: ieee802154, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 20 s } }
channel: { environment: factory }
battery: { kind: cr2032, temperature: 20 °C }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  every-reading: { kind: mqtt-sn, qos: 0, payload: compact }
  changes: { kind: mqtt-sn, qos: 0, payload: compact, delta: 6 Hz }
show: [lifetime]
sweep:
  sensor.every: [10 s, 30 s, 1 min, 5 min]
  # Matter's devices poll every 5 s or 20 s (espressif/esp-matter, examples/icd_app), Zephyr's OpenThread every 4 min.
  radio.leaves.pollInterval: [5 s, 20 s, 1 min, 4 min]
repeat: { seeds: 4 }
