title: Carts among fixed sensors
seed: moving
duration: 4 h
warmup: 2 h
nodes:
  count: 12
  placement: { kind: grid, spacing: 19 m }
  mobility: { kind: gauss-markov, speed: 0.5 m/s, share: 25 % }
radio: ieee802154
channel: { environment: office }
battery: cr2032
sensor:
  { kind: episodes, every: 60 s, baseline: 20, noise: 0.5, episode: { every: 2 h, lasts: 5 min, magnitude: [5, 10] } }
encoder: { kind: level-hdc, range: [8, 32] }
audience: { who: sink, tolerance: 2, alarm: { outside: [16, 24], hysteresis: 0 }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 90 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols: { mqtt-sn, gossip: { kind: resonance, route: flood } }
tune: auto
