title: Shelves with Bluetooth sensors
seed: bluetooth
duration: 4 h
warmup: 2 h
nodes: { count: 16, board: nrf52840, placement: { kind: grid, spacing: 6 m } }
radio: { kind: ble, scan: mesh }
channel: { environment: office }
battery: cr2032
sensor:
  { kind: episodes, every: 60 s, baseline: 20, noise: 0.5, episode: { every: 2 h, lasts: 5 min, magnitude: [5, 10] } }
audience: { who: sink, tolerance: 2, alarm: { outside: [16, 24], hysteresis: 0 }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 5 s]
protocols: [deadband, bluetooth-mesh]
tune: auto
