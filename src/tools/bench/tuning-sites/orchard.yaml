# This site shaped no rule of the search.
title: Soil sensors in two rows of an orchard
seed: orchard
duration: 310 min
warmup: 70 min
nodes: { count: 8, placement: { kind: grid, spacing: 35 m, columns: 2 } }
channel: { environment: ideal }
radio: ieee802154
battery: cr2032
sensor:
  { kind: episodes, every: 5 min, baseline: 30, noise: 1, episode: { every: 3 h, lasts: 30 min, magnitude: [8, 15] } }
audience: { who: sink, tolerance: 3, grace: 0 s }
verdict: { by: lifetime, require: [overallNrmse <= 0.08, pdr >= 95 %, p90 latency <= 20 s] }
protocols: [mqtt-sn]
tune: auto
