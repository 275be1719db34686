title: Three tuned protocols on 150 nodes
seed: near
duration: 3 h
warmup: 1 h
nodes: { count: 150, gateways: 6, placement: { kind: grid, spacing: 22 m } }
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 2 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { grace: 0 s }
verdict: { by: lifetime, require: [overallNrmse <= 0.05, pdr >= 95 %, p90 latency <= 3 s] }
protocols:
  mqtt: { kind: mqtt-deadband }
  mqtt-sn:
  tree: { kind: resonance, route: tree }
tune: auto
