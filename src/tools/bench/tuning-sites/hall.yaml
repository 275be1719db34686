title: A shallow hall
description: Twenty vibration sensors on coin cells, one or two hops from a gateway.
seed: hall
duration: 6 h
warmup: 2 h
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 22 m } }
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 2 h, lasts: 3 min, magnitude: [15 Hz, 30 Hz] },
  }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.045, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 2 s]
protocols: { mqtt-deadband, mqtt-sn, gossip: { kind: resonance, route: flood } }
tune: auto
