# The settings that `tune` chose on 24 other seeds, and the run that confirms them.
# This is an ordinary scenario: a sweep of it gives the same figures, without a search.

title: A campus of 2,000 nodes
description: Vibration sensors on coin cells, with a gateway for every 25. Each protocol is tuned at this size.
seed: campus
duration: 17 h
warmup: 5 h
nodes:
  count: 2000
  gateways: 80
  clockDrift: 20 ppm
  bootSpread: 30 min
  placement: { kind: grid, spacing: 22 m }
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
sensor:
  kind: episodes
  every: 60 s
  baseline: 50 Hz
  noise: 2 Hz
  episode: { every: 4 h, lasts: 2 min, magnitude: [ 15 Hz, 30 Hz ] }
encoder: { kind: level-hdc, dimensions: 96, range: [ 20 Hz, 80 Hz ] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [ 40 Hz, 60 Hz ] }, grace: 60 s }
verdict: { by: lifetime, require: [ overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s ] }
routing: rpl
protocols:
  # Chosen in 332 runs: lifetime 4.15 years on the search's seeds.
  mqtt:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 5 min
    delta: 10 Hz
    radio:
      txPower: 8 dBm
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 1.8 s, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 1 h }
    rpl:
      minInterval: 32768 ms
      doublings: 9
      redundancy: 1
      probeInterval: "off"
      disInterval: 512 s
      routeLifetime: "off"
      objective: mrhof
  # Chosen in 234 runs: lifetime 4.40 years on the search's seeds.
  mqtt-sn:
    qos: -1
    delta: 8 Hz
    payload: binary
    radio:
      txPower: 8 dBm
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 2.8 s, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 1 h }
    rpl:
      minInterval: 32768 ms
      doublings: 9
      redundancy: 1
      probeInterval: "off"
      disInterval: 512 s
      routeLifetime: "off"
      objective: mrhof
  # Chosen in 426 runs: lifetime 2.69 years on the search's seeds.
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.2
    ttl: 2
    radio: { txPower: -4 dBm, ccaThreshold: 10 dB, listening: { interval: 1.25 s, phase: steered } }
    forward: { kind: counter, threshold: 2, backoff: 9 s }
    phase: { search: 30 s, guard: 2 ms, beacon: 15 min }
repeat: { seeds: 3 }
