# The settings that `tune` chose on 12 other seeds, and the run that confirms them.
# This is an ordinary scenario: a sweep of it gives the same figures, without a search.

title: Reporting to a gateway over one or two hops
description: |
  Twenty-four sensors on coin cells stand around a gateway, and report to it. Which protocol lasts longest within the limits, with each one tuned?
seed: near
duration: 17 h
warmup: 5 h
lifetime: projected
nodes: { count: 24, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 22 m } }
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
  # Chosen in 153 runs: lifetime 4.74 years on the search's seeds.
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
      listening: { interval: 2.5 s, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 1 h }
    rpl:
      minInterval: 32768 ms
      doublings: 9
      redundancy: 1
      probeInterval: "off"
      disInterval: 512 s
      routeLifetime: "off"
      objective: mrhof
  # Chosen in 128 runs: lifetime 4.87 years on the search's seeds.
  mqtt-sn:
    qos: -1
    delta: 6.3 Hz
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
  # Chosen in 220 runs: lifetime 3.70 years on the search's seeds.
  mqtt-sn-tsch:
    kind: mqtt-sn
    radio:
      listening:
        kind: tsch
        receiveWindow: 1 ms
        beaconInterval: 4 min
        keepAlive: 5 min
        schedule: { beaconSlotframe: 6397, unicastSlotframe: 281, broadcastSlotframe: 2459, rootRule: true }
      txPower: 8 dBm
      retries: 15
    qos: -1
    delta: 6.3 Hz
    payload: binary
    rpl:
      minInterval: 32768 ms
      doublings: 9
      redundancy: 1
      probeInterval: "off"
      disInterval: 512 s
      routeLifetime: "off"
      objective: mrhof
  # Chosen in 110 runs: lifetime 4.88 years on the search's seeds.
  tree:
    kind: resonance
    route: tree
    threshold: 0.16
    vector: binary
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
  # Chosen in 121 runs: lifetime 2.16 years on the search's seeds.
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.16
    ttl: 3
    radio: { txPower: 8 dBm, ccaThreshold: 8 dB, listening: { interval: 800 ms, phase: steered } }
    forward: { kind: counter, threshold: 2, backoff: 9 s }
    phase: { search: 30 s, guard: 2 ms, beacon: 15 min }
  # Chosen in 203 runs: lifetime 2.85 years on the search's seeds.
  flood:
    kind: deadband
    route: flood
    delta: 8 Hz
    ttl: 2
    radio: { txPower: 0 dBm, ccaThreshold: 10 dB, listening: { interval: 1.25 s, phase: steered } }
    forward: { kind: probabilistic, probability: 0.3 }
    phase: { search: 30 s, guard: 2 ms, beacon: 15 min }
  # Chosen in 209 runs: lifetime 1.71 years on the search's seeds.
  unlocked-flood:
    kind: deadband
    route: flood
    phase: "off"
    delta: 8 Hz
    ttl: 2
    radio: { txPower: -4 dBm, ccaThreshold: 8 dB, listening: { interval: 450 ms } }
    forward: { kind: probabilistic, probability: 0.3 }
repeat: { seeds: 12 }
