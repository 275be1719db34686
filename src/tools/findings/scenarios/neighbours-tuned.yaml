# The settings that `tune` chose on 12 other seeds, and the run that confirms them.
# This is an ordinary scenario: a sweep of it gives the same figures, without a search.

title: Neighbours in a tunnel need each other's readings
description: |
  Twenty-four sensors on coin cells line a tunnel, and each needs the readings of those within two hops. The broker stands in the middle. Which protocol lasts longest within the limits, with each one tuned?
seed: neighbours
duration: 20 h
warmup: 8 h
nodes:
  count: 24
  gateways: 1
  clockDrift: 20 ppm
  placement: { kind: line, spacing: 36 m, gateway: middle }
radio: { kind: ieee802154, txPower: 8 dBm }
channel: { environment: office, pathLoss: { shadowing: 3 dB } }
battery: cr2032
sensor:
  kind: episodes
  every: 60 s
  baseline: 50 Hz
  noise: 2 Hz
  episode: { every: 4 h, lasts: 2 min, magnitude: [ 15 Hz, 30 Hz ] }
encoder: { kind: level-hdc, dimensions: 96, range: [ 20 Hz, 80 Hz ] }
audience: { who: all, hops: 2, tolerance: 6 Hz, alarm: { outside: [ 40 Hz, 60 Hz ] }, grace: 60 s }
verdict: { by: lifetime, require: [ overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s ] }
routing: rpl
protocols:
  # Chosen in 190 runs: lifetime 333 days on the search's seeds.
  mqtt:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    retain: true
    payload: binary
    responseTimeout: 5 min
    delta: 10 Hz
    radio: { retries: 7, listening: { interval: 180 ms, guard: 2 ms } }
    rpl:
      minInterval: 32768 ms
      doublings: 9
      redundancy: 1
      probeInterval: "off"
      disInterval: 512 s
      routeLifetime: "off"
      objective: mrhof
  # Chosen in 119 runs: lifetime 1.19 years on the search's seeds.
  mqtt-sn:
    qos: 0
    delta: 8 Hz
    keepAlive: 1 h
    payload: binary
    retryAfter: 2 min
    radio: { retries: 15, listening: { interval: 250 ms, guard: 2 ms } }
    rpl:
      minInterval: 32768 ms
      doublings: 9
      redundancy: 1
      probeInterval: "off"
      disInterval: 512 s
      routeLifetime: "off"
      objective: mrhof
  # Chosen in 128 runs: lifetime 1.87 years on the search's seeds.
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.2
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
    phase: { search: 30 s, guard: 2 ms, beacon: 15 min }
    radio: { listening: { interval: 630 ms, phase: steered } }
  # Chosen in 158 runs: lifetime 1.93 years on the search's seeds.
  flood:
    kind: deadband
    route: flood
    delta: 10 Hz
    ttl: 3
    forward: { kind: flood }
    phase: { search: 30 s, guard: 2 ms, beacon: 15 min }
    radio: { listening: { interval: 630 ms, phase: steered } }
  # Chosen in 129 runs: lifetime 273 days on the search's seeds.
  unlocked-flood:
    kind: deadband
    route: flood
    phase: "off"
    delta: 12.5 Hz
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
    radio: { listening: { interval: 250 ms } }
  # Chosen in 188 runs: lifetime 1.25 years on the search's seeds.
  ftsp-flood:
    kind: deadband
    route: flood
    phase: { coupling: root, search: 30 s, guard: 2 ms, beacon: 15 min }
    radio: { listening: { phase: steered, interval: 400 ms } }
    delta: 10 Hz
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
repeat: { seeds: 12 }
