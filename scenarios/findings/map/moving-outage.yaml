# The lifetime is projected from the last two days.
# For a site of your own, start from moving.yaml, which tunes the settings.

title: Moving nodes over several hops, with gateway outages
description: |-
  A network like that of moving.yaml has fixed settings. Its gateway is down for 30 min in two days. Which protocol lasts longest?
seed: moving-outage
duration: 66 h
warmup: 18 h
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
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [ 40 Hz, 60 Hz ], hysteresis: 0 Hz }, grace: 60 s }
verdict: { by: lifetime, require: [ overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s ] }
protocols:
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.08
    ttl: 3
    radio: { txPower: 8 dBm, listening: { interval: 560 ms, phase: steered } }
    forward: { kind: counter, threshold: 2, backoff: 900 ms }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
  flood:
    kind: deadband
    route: flood
    delta: 4.5 Hz
    ttl: 3
    radio: { txPower: 8 dBm, listening: { interval: 560 ms, phase: steered } }
    forward: { kind: counter, threshold: 2, backoff: 3 s }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
repeat: { seeds: 5 }
faults:
  - { who: gateways, at: 24 h, for: 30 min }
  - { kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored } # the clocks wander
