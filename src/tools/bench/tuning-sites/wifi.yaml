title: Cold rooms on Wi-Fi
seed: wifi
duration: 8 h
warmup: 2 h
nodes: { count: 16, board: esp32, placement: { kind: grid, spacing: 8 m } }
radio: wifi
channel: { environment: office }
battery: li-ion-18650
sensor:
  { kind: episodes, every: 2 min, baseline: 20, noise: 0.5, episode: { every: 3 h, lasts: 15 min, magnitude: [5, 10] } }
encoder: { kind: level-hdc, range: [8, 32] }
audience: { who: sink, tolerance: 2, alarm: { outside: [16, 24], hysteresis: 0 }, grace: 5 min }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 10 s]
protocols: [mqtt-deadband, mqtt-sn, coap]
tune: auto
