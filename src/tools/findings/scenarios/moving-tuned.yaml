# The settings that `tune` chose on 8 other seeds, and the run that confirms them.
# This is an ordinary scenario: a sweep of it gives the same figures, without a search.

title: Nodes that move in and out of their gateway's range
description: |
  Sixteen sensors on coin cells wander over a field at walking pace, and report to a gateway at its centre. Which protocol lasts longest within the limits, with each one tuned?
seed: moving
duration: 9 h
warmup: 3 h
lifetime: projected
nodes:
  count: 16
  gateways: 1
  clockDrift: 20 ppm
  placement: { kind: random, width: 270 m, height: 270 m }
  mobility: { kind: gauss-markov, speed: 1 m/s, every: 10 s }
outOfRange: simulate
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
sensor:
  kind: episodes
  every: 60 s
  baseline: 50 Hz
  noise: 2 Hz
  episode: { every: 1 h, lasts: 2 min, magnitude: [ 15 Hz, 30 Hz ] }
encoder: { kind: level-hdc, dimensions: 96, range: [ 20 Hz, 80 Hz ] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [ 40 Hz, 60 Hz ] }, grace: 60 s }
verdict: { by: lifetime, require: [ overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s ] }
routing: rpl
protocols:
  # Chosen in 170 runs: lifetime 89.4 days on the search's seeds.
  mqtt:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 30 s
    delta: 6.3 Hz
    radio: { txPower: 8 dBm, ccaThreshold: 8 dB, retries: 15, listening: { interval: 63 ms, guard: 12.4 ms } }
    rpl:
      minInterval: 16384 ms
      doublings: 10
      redundancy: 1
      probeInterval: 512 s
      disInterval: 128 s
      routeLifetime: "off"
      objective: of0
  # Chosen in 205 runs: lifetime 1.17 years on the search's seeds.
  mqtt-sn:
    qos: 0
    delta: 1.6 Hz
    keepAlive: 1 h
    payload: binary
    retryAfter: 2 min
    radio: { txPower: 8 dBm, ccaThreshold: 10 dB, retries: 7, listening: { interval: 224 ms, guard: 2 ms } }
    rpl:
      minInterval: 32768 ms
      doublings: 9
      redundancy: 1
      probeInterval: "off"
      disInterval: 512 s
      routeLifetime: "off"
      objective: of0
  # Chosen in 95 runs: lifetime 1.61 years on the search's seeds.
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.2
    ttl: 4
    radio: { txPower: 8 dBm, ccaThreshold: 8 dB, listening: { interval: 1 s, phase: steered } }
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
    phase: { search: 30 s, guard: 2 ms, beacon: 15 min }
  # Chosen in 73 runs: lifetime 1.79 years on the search's seeds.
  flood:
    kind: deadband
    route: flood
    delta: 10 Hz
    ttl: 4
    radio: { txPower: 8 dBm, ccaThreshold: 8 dB, listening: { interval: 800 ms, phase: steered } }
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
    phase: { search: 30 s, guard: 2 ms, beacon: 15 min }
  # Chosen in 125 runs: lifetime 207 days on the search's seeds.
  unlocked-flood:
    kind: deadband
    route: flood
    phase: "off"
    delta: 10 Hz
    ttl: 3
    radio: { txPower: 8 dBm, ccaThreshold: 8 dB, listening: { interval: 160 ms } }
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
repeat: { seeds: 8 }
