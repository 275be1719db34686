# This site shaped no rule of the search.
title: Meters along a stairwell
seed: stairwell
duration: 70 min
warmup: 10 min
nodes: { count: 6, placement: { kind: line, spacing: 18 m, gateway: end } }
channel: { environment: office }
radio: ieee802154
battery: cr2032
traffic: { kind: periodic, every: 3 min, size: 24 B }
verdict: { by: lifetime, require: [pdr >= 90 %, p90 latency <= 4 s] }
protocols: { coap, flood: { kind: send-all, route: flood } }
tune: auto
