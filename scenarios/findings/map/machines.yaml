title: Machines in a tunnel share their state (synthetic data)
description: >
  Twelve machines classify their vibration on a ternary accelerator, and each needs the states of those within two hops. The full
  stack's nodes run three independently trained encoders. Which protocol lasts longest, if each sends what suits it best?
seed: machines
duration: 6 h
warmup: 2 h
nodes:
  count: 12
  gateways: 1
  clockDrift: 20 ppm
  accelerator: { kind: slim-llama, clock: 25 MHz }
  placement: { kind: line, spacing: 36 m, gateway: middle }
radio: { kind: ieee802154, txPower: 8 dBm } # the range decides which nodes are within two hops, so it is not tuned
channel: { environment: office, pathLoss: { shadowing: 3 dB } }
battery: cr2032
sensor: { kind: bearing, every: 20 s }
encoder:
  kind: trained
  model: ../../data/bearing-envelope.json
  features: { statistics: false, bands: [[16 Hz, 39 Hz]], envelope: [[23 Hz, 30 Hz], [83 Hz, 108 Hz], [126 Hz, 162 Hz]] }
audience: { who: all, hops: 2, grace: 0 s }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
verdict:
  by: lifetime
  require: [accuracy >= 90 %, pdr >= 95 %, p90 latency <= 3 s]
protocols:
  mqtt: { kind: mqtt-deadband }
  mqtt-sn:
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 16 }
    encoder: &encoders
      - { kind: trained, dimensions: 16, weights: ternary, model: ../../data/bearing-encoder.json }
      - { kind: trained, dimensions: 32, weights: int8, seed: 2, filters: [12, 12], hidden: [48], steps: 1500, model: ../../data/bearing-encoder-2.json }
      - { kind: trained, dimensions: 24, weights: ternary, seed: 3, filters: [8, 12, 12], steps: 2000, model: ../../data/bearing-encoder-3.json }
  flood: { kind: deadband, route: flood } # the search gives it phase locking
  unlocked-flood: { kind: deadband, route: flood, phase: off }
  semantic-flood: { kind: resonance, route: flood } # all nodes share one encoder
  aligned-flood: { kind: resonance, route: flood, alignment: { anchors: 16 }, encoder: *encoders } # the full stack without V-Frames
  feature-flood: { kind: deadband, route: flood, of: features }
tune:
  protocols.mqtt.of: &payloads [label, feature-label, features, vector]
  protocols.mqtt-sn.of: *payloads
  protocols.flood.of: *payloads
  protocols.unlocked-flood.of: *payloads
  # A label's margin gains little below 0.5, so a search from the ladder's start would stay there.
  protocols.mqtt.delta: &margins [0.5, 0.8, 0.9, 0.97, 0.99]
  protocols.mqtt-sn.delta: *margins
  protocols.flood.delta: *margins
  protocols.unlocked-flood.delta: *margins
repeat: { seeds: 12 }
