title: When does suppression pay over LoRa?
description: >
  Thermometers in a town send every reading, or only changes, over LoRaWAN. How much does suppression extend lifetime,
  by sampling period and data rate? Spreading factors 7, 9, 10 and 12 are the presets DR5, DR3, DR2 and DR0. Nodes sleep
  between readings; mesh nodes would always listen, which drains batteries regardless of traffic. Processor time per
  message is not counted (nodes.awake); with it, suppression saves more.
seed: silence
duration: 2 d
nodes: { count: 20, board: rak4631, draws: [sht4x], placement: { kind: random, width: 1 km, height: 1 km } }
radio: { kind: lora, preset: DR5, region: eu868 }
channel: { environment: urban }
battery: { kind: ls14500, temperature: 20 °C }
sensor: { kind: episodes, every: 15 min, baseline: 15 °C, noise: 0.3 °C, episode: { every: 12 h, lasts: 1 h, magnitude: [5 °C, 10 °C] } }
audience: { who: sink, tolerance: 2 °C, alarm: { outside: [11 °C, 19 °C] }, grace: 30 min }
protocols:
  every-reading: { kind: lorawan }
  changes: { kind: lorawan, delta: 2 °C }
show: [lifetime]
sweep:
  sensor.every: [3 min, 5 min, 15 min, 1 h] # all within the duty cycle, even at SF12
  radio.spreadingFactor: [7, 9, 10, 12]
repeat: { seeds: 4 }
