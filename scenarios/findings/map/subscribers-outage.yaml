# The lifetime is projected from the last two days.
# For a site of your own, start from subscribers.yaml, which tunes the settings.

title: Every node subscribes, with gateway outages
description: |-
  A network like that of subscribers.yaml has fixed settings. Its gateway is down for 30 min in two days. Which protocol lasts longest, each with its best interval between RPL's DIS?
seed: subscribers-outage
duration: 66 h
warmup: 18 h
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
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [ 40 Hz, 60 Hz ], hysteresis: 0 Hz }, grace: 60 s }
verdict: { by: lifetime, require: [ overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s ] }
routing: rpl
protocols:
  mqtt:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    retain: true
    payload: binary
    delta: 12.5 Hz
    radio: { txPower: 8 dBm, retries: 15, listening: { interval: 900 ms, guard: 2 ms } }
    rpl: { minInterval: 60 s, doublings: 10, redundancy: 1, probeInterval: off, objective: mrhof }
  mqtt-sn:
    qos: 0
    delta: 10 Hz
    keepAlive: 15 min
    payload: binary
    retryAfter: 2 min
    radio: { txPower: 8 dBm, retries: 15, listening: { interval: 1 s, guard: 2 ms } }
    rpl: { minInterval: 60 s, doublings: 10, redundancy: 1, probeInterval: off, objective: mrhof }
  mqtt-sn-tsch:
    kind: mqtt-sn
    radio:
      listening:
        kind: tsch
        beaconInterval: 1 min
        keepAlive: 2 min
        schedule: { beaconSlotframe: 797, unicastSlotframe: 37, broadcastSlotframe: 307 }
      txPower: 4 dBm
      retries: 15
    qos: 0
    delta: 6.3 Hz
    keepAlive: 1 h
    payload: binary
    retryAfter: 2 min
    rpl: { minInterval: 60 s, doublings: 10, redundancy: 1, probeInterval: off, objective: of0 }
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.16
    ttl: 3
    radio: { txPower: 8 dBm, listening: { interval: 900 ms, phase: steered } }
    forward: { kind: counter, threshold: 2, backoff: 9 s }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
  flood:
    kind: deadband
    route: flood
    delta: 6.3 Hz
    ttl: 2
    radio: { txPower: 8 dBm, listening: { interval: 900 ms, phase: steered } }
    forward: { kind: counter, threshold: 2, backoff: 30 s }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
repeat: { seeds: 8 }
faults:
  - { who: gateways, at: 24 h, for: 30 min }
  - { kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored } # the clocks wander
sweep:
  protocols.mqtt.rpl.disInterval: [ 30 s, 5 min, 1 h ]
  protocols.mqtt-sn.rpl.disInterval: [ 30 s, 5 min, 1 h ]
  protocols.mqtt-sn-tsch.rpl.disInterval: [ 30 s, 5 min, 1 h ]
