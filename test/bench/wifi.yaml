title: 1,000 ESP32s around one access point, in deep sleep between samples
seed: bench
duration: 1 d
nodes: { count: 1000, board: esp32, placement: { kind: grid, spacing: 2 m, columns: 32 } }
channel: { environment: ideal }
radio: { kind: wifi, sleep: deep }
battery: { kind: linear, capacity: 2000 mAh }
sensor:
  kind: episodes
  every: 5 min
  baseline: 21 °C
  noise: 0.1 °C
  episode: { every: 12 h, lasts: 1 h, magnitude: [5 °C, 10 °C] }
audience: { who: sink, alarm: { outside: [17 °C, 25 °C] }, grace: 10 min }
protocols:
  mqtt:
