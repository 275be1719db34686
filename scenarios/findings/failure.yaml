title: One of two gateways fails, best against best
description: >
  Twenty-five nodes each want every other node's readings. One of two gateways with bridged brokers fails for good. MQTT's clients must
  notice that and move to the other, while gossip needs neither. What arrives in the next hour, and at what cost in lifetime?
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: failure
duration: 180 min
warmup: 120 min # MQTT-SN's subscribers learn a node's value only when it changes
nodes: { count: 25, gateways: 2, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl }, txPower: 8 dBm } # both sides gain from long links
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
reporting: { silence: 15 min }
faults:
  - { who: gateway-1, at: 120 min }
  - { kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored } # the clocks wander
# The failed gateway is one of each node's 26 subscribers, so the usual limits of 95 % and 5 % are four points wider.
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 91 %, missedAlarms <= 9 %, p90 latency <= 3 s]
# All filters are about 10 Hz wide, which suppresses the noise. Wider ones save nothing more, and miss alarms.
protocols:
  mqtt:
    kind: mqtt-deadband
    topic: "{node}"
    retain: true
    delta: 10 Hz
    payload: binary
    radio: { listening: { guard: 2 ms } }
    routing: rpl
    rpl: { minInterval: 16 s, doublings: 12, redundancy: 1, probeInterval: off }
  mqtt-sn:
    qos: 0
    retryAfter: 3 s
    retries: 2
    delta: 10 Hz
    payload: binary
    radio: { listening: { guard: 2 ms } }
    routing: rpl
    rpl: { minInterval: 16 s, doublings: 12, redundancy: 1, probeInterval: off }
  resonance:
    threshold: 0.17
    vector: binary
    framing: v-frame
    alignment: { anchors: 192, encoders: 3, with: neighbour }
    route: flood
    forward: { kind: counter, threshold: 2 }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
    radio: { listening: { phase: steered } }
  flood:
    kind: deadband
    delta: 10 Hz
    route: flood
    forward: { kind: counter, threshold: 2 }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
    radio: { listening: { phase: steered } }
# Each column is one candidate. Outside this grid, about 21 settings of MQTT and MQTT-SN and 12 of the two floods were screened on a few seeds.
sweep:
  together:
    - protocols.mqtt.radio.listening.interval: [62.5 ms, 125 ms, 500 ms, 700 ms, 850 ms, 1500 ms]
      protocols.mqtt.keepAlive: [60 s, 60 s, 60 s, 120 s, 120 s, 120 s]
    - protocols.mqtt-sn.radio.listening.interval: [500 ms, 600 ms]
      protocols.mqtt-sn.keepAlive: [60 s, 60 s]
    - protocols.resonance.radio.listening.interval: [300 ms, 750 ms, 850 ms, 1000 ms, 1250 ms]
      protocols.resonance.radio.txPower: [4 dBm, 0 dBm, 4 dBm, 4 dBm, 4 dBm]
      protocols.resonance.ttl: [2, 3, 2, 2, 2]
      protocols.resonance.forward.backoff: [10 s, 10 s, 20 s, 30 s, 30 s]
    - protocols.flood.radio.listening.interval: [850 ms, 1000 ms]
      protocols.flood.radio.txPower: [4 dBm, 8 dBm]
      protocols.flood.ttl: [2, 2]
      protocols.flood.forward.backoff: [20 s, 30 s]
repeat: { seeds: 6 }
