title: An RPL mesh in which every node relays, and traffic dominates
duration: 3 h
warmup: 1 h
nodes: { count: 24, gateways: 1, placement: { kind: grid, spacing: 40 m, columns: 6 } }
radio: { kind: ieee802154, ccaThreshold: 5 dB, listening: { kind: lpl, interval: 1 s, afterCorruptCopy: listen } }
channel: { pathLoss: { kind: log-distance, exponent: 3, shadowing: 4 dB } }
routing: rpl
rpl: { minInterval: 16 s, doublings: 8, probeInterval: off }
battery: { kind: linear, capacity: 50 mAh }
sensor: { kind: vibration, every: 5 min }
protocols: { send-all }
