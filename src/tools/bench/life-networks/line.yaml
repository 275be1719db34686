title: Eight relays in a line, static routes
duration: 150 min
warmup: 30 min
nodes: { count: 8 }
topology: { kind: line }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms, afterCorruptCopy: listen } }
battery: cr2032
sensor: { kind: vibration, every: 5 min }
protocols: { mqtt-sn: { qos: 0, payload: json } }
