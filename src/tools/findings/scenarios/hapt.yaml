title: Features, vectors or labels on recorded activities
description: The radio and protocols of scenarios/findings/bearings.yaml. Each node plays all held-out people once.
seed: hapt
warmup: 1 min
nodes: { count: 2, gateways: 1, placement: { kind: grid, spacing: 5 m } }
# The network's defaults are written out, so that only the filters and the vector's format are tuned, as for the other signals.
radio:
  kind: ieee802154
  txPower: 0 dBm
  ccaThreshold: 8 dB
  retries: 15
  listening: { kind: sleepy-leaf, pollInterval: 60 s }
routing: known
channel: { environment: factory }
battery: cr2032
sensor:
  {
    kind: windows,
    file: hapt.csv.gz,
    channels: [x, y, z],
    rate: 25 Hz,
    window: 2 s,
    every: 1 s,
    node: run,
    group: group,
    state: state,
  }
encoder: { kind: trained, model: encoder.json, features: { bands: 0 } } # here bands would add bytes to the rival, and no accuracy
verdict: # accuracy takes the place of the limits on error and missed alarms
  by: lifetime
  require: [accuracy >= 85 %, pdr >= 95 %, p90 latency <= 3 s]
audience: { grace: 0 s }
protocols:
  resonance:
  features: { kind: deadband, of: features }
  labels: { kind: label-on-change } # the classifier reads the encoder's vector
  feature-labels: { kind: label-on-change, of: features } # the node runs no encoder
tune: { seeds: 12 } # half the default, since all seeds replay the same people
repeat: { seeds: 3 }
