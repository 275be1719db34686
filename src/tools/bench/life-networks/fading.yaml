title: Marginal links that fade
duration: 4 h
warmup: 1 h
nodes: { count: 8, placement: { kind: grid, spacing: 75 m, columns: 4 } }
radio: { kind: ieee802154, ccaThreshold: 5 dB, listening: { kind: lpl, interval: 2 s, afterCorruptCopy: listen } }
channel:
  {
    pathLoss: { kind: log-distance, exponent: 3, shadowing: 0 dB },
    slowFading: { deviation: 5 dB, correlationTime: 1 h },
  }
battery: { kind: linear, capacity: 60 mAh }
sensor: { kind: vibration, every: 5 min }
protocols: { send-all }
outOfRange: simulate
