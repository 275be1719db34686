# A label's margin gains little until it is near 1.
title: Four machines share their state
seed: machines
duration: 190 min
warmup: 70 min
nodes:
  count: 4
  gateways: 1
  clockDrift: 20 ppm
  accelerator: { kind: slim-llama, clock: 25 MHz }
  placement: { kind: line, spacing: 36 m, gateway: middle }
radio: { kind: ieee802154, txPower: 8 dBm } # the range decides which nodes are within two hops, so it is not tuned
channel: { environment: office, pathLoss: { shadowing: 3 dB } }
battery: cr2032
sensor: { kind: bearing, every: 60 s }
encoder:
  kind: trained
  model: ../../../../scenarios/data/bearing-envelope.json
  features:
    { statistics: false, bands: [[16 Hz, 39 Hz]], envelope: [[23 Hz, 30 Hz], [83 Hz, 108 Hz], [126 Hz, 162 Hz]] }
audience: { who: all, hops: 2, grace: 0 s }
verdict:
  by: lifetime
  require: [accuracy >= 85 %, pdr >= 95 %, p90 latency <= 3 s]
protocols:
  flood:
    {
      kind: deadband,
      route: flood,
      of: label,
      phase: off,
      ttl: 2,
      forward: flood,
      filter: { smoothing: 0 },
      radio: { listening: { interval: 500 ms } },
    }
tune: { seeds: 6 }
