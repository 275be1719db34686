title: Room sensors
description: How often may a sensor report, and still last three years on a coin cell?
duration: 70 min
warmup: 10 min
nodes: { count: 4, placement: { kind: grid, spacing: 10 m }, draws: [sht4x], awake: 10 ms }
channel: { environment: office }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 30 s } }
battery: cr2032
traffic: { kind: periodic, every: 1 min, size: 20 B }
protocols: [send-all] # raw UDP
verdict: { require: [lifetime >= 3 years] }
find: { traffic.every: [5 s, 5 min] }
