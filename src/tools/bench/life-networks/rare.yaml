title: Rare, costly episodes
duration: 3 h
warmup: 1 h
nodes: { count: 4 }
topology: { kind: line }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 2 s, afterCorruptCopy: listen } }
battery: { kind: linear, capacity: 60 mAh }
traffic: { kind: on-off, every: 10 s, onTime: 4 h, offTime: 10 d, size: 50 B }
protocols: { send-all }
