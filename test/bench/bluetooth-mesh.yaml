title: 1,000 Bluetooth mesh nodes that all relay and report once a minute
seed: bench
duration: 1 h
nodes: { count: 1000, board: nrf52840, placement: { kind: grid, spacing: 40 m, columns: 32 } }
radio: ble
channel: { pathLoss: { kind: log-distance, exponent: 3.0, shadowing: 4 dB } }
sensor: { kind: vibration, every: 30 s }
audience: sink
protocols:
  bluetooth-mesh:
