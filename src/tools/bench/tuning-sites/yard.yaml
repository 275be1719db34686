title: A yard with scattered nodes
duration: 250 min
warmup: 70 min
nodes: { count: 12, placement: { kind: disc, radius: 70 m } }
channel: { environment: office }
radio: ieee802154
battery: cr2032
sensor:
  { kind: episodes, every: 60 s, baseline: 50, noise: 2, episode: { every: 3 h, lasts: 3 min, magnitude: [15, 30] } }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60], hysteresis: 0 }, grace: 60 s }
verdict: { by: lifetime, require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 5 s] }
protocols: { mqtt-sn, flood: { kind: deadband, route: flood } }
tune: auto
