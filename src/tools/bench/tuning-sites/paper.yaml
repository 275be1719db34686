title: Fifty battery nodes in an office
seed: battery
duration: 12 h
warmup: 4 h
nodes: { count: 50, gateways: 1, board: nrf52840, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154 }
channel: { environment: office, loss: { kind: gilbert-elliott, rate: 5 %, burst: 200 ms } }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols:
  mqtt-sn:
  full-stack:
    {
      kind: resonance,
      vector: binary,
      framing: v-frame,
      alignment: { anchors: 104, encoders: 3, with: neighbour },
      route: flood,
    }
tune: auto
