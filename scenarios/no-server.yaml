title: Three encoders without a server (synthetic data)
description: >
  A thousand coin-cell sensors on rotating machines run three independently trained encoders, and each wants the state of those within
  two hops. There is no gateway: the nodes agree on the oldest node's space, and fetch its anchors from their neighbours.
  Is that as accurate as one shared encoder? `resonance train` on this file rewrites the encoders.
seed: no-server
duration: 80 min
warmup: 60 min
nodes: { count: 1000, gateways: 0, placement: { kind: grid, spacing: 36 m } }
radio: { kind: ieee802154, txPower: -4 dBm, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: bearing, every: 10 s }
encoder: # dealt to the nodes in turn
  - { kind: trained, dimensions: 16, weights: ternary, model: ./data/bearing-encoder.json }
  - { kind: trained, dimensions: 32, weights: int8, seed: 2, filters: [12, 12], hidden: [48], steps: 1500, model: ./data/bearing-encoder-2.json }
  - { kind: trained, dimensions: 24, weights: ternary, seed: 3, filters: [8, 12, 12], steps: 2000, model: ./data/bearing-encoder-3.json }
# Shadowing makes some links long: at 0 dBm, three hops span hundreds of nodes, too many to flood.
# Hence the lower power, two hops, and the counter rule. The TTL leaves one hop for detours.
audience: { who: all, hops: 2, grace: 0 s }
protocols:
  shared-encoder:
    kind: resonance
    encoder: { kind: trained, dimensions: 16, weights: ternary, model: ./data/bearing-encoder.json }
    threshold: 0.6
    vector: i8
    ttl: 3
    forward: { kind: counter, threshold: 5, backoff: 2 s }
    framing: v-frame
    phase: { coupling: mean }
  aligned:
    kind: resonance
    threshold: 0.6
    vector: i8
    ttl: 3
    forward: { kind: counter, threshold: 5, backoff: 2 s }
    framing: v-frame
    alignment: { anchors: 32, from: recordings, map: procrustes, with: neighbour }
    phase: { coupling: mean }
  not-aligned: # without V-Frames, which would reject the other encoders' vectors
    kind: resonance
    threshold: 0.6
    vector: i8
    ttl: 3
    forward: { kind: counter, threshold: 5, backoff: 2 s }
    phase: { coupling: mean }
