title: Every node subscribes, best against best
description: >
  Forty-nine nodes on coin cells each want every other node's readings. A broker sends one copy per subscriber, while gossip floods
  once. Which lasts longer within the same limits, with both sides tuned?
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: all-subscribe
duration: 230 min
warmup: 110 min # outlasts alignment and the next heartbeat, which brings many subscribers their first values
nodes: { count: 49, gateways: 1, placement: { kind: grid, spacing: 14 m } }
radio: { kind: ieee802154, listening: { kind: lpl }, txPower: 8 dBm } # both sides gain from long links
channel: { environment: office }
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 1 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
# All filters are about 10 Hz wide, which suppresses the noise. Wider ones save nothing more, and miss alarms.
protocols:
  mqtt:
    kind: mqtt-deadband
    topic: "{node}"
    retain: true # a late subscriber gets the last values
    delta: 10 Hz
    payload: binary
    radio: { retries: 15, listening: { guard: 2 ms } }
    routing: rpl
    rpl: { minInterval: 60 s, doublings: 12, redundancy: 1, probeInterval: off }
  mqtt-sn:
    qos: 0
    retryAfter: 2 min # as measured with version 0.7.0, whose subscribers could stay deaf after a repeated CONNECT
    delta: 10 Hz
    payload: binary
    radio: { retries: 15, listening: { guard: 2 ms } }
    routing: rpl
    rpl: { minInterval: 60 s, doublings: 12, redundancy: 1, probeInterval: off }
  mqtt-sn-free: { kind: mqtt-sn, qos: 0, delta: 10 Hz, payload: binary, radio: { retries: 15, listening: { guard: 2 ms } } }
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
# Each column is one candidate. Outside this grid, about 28 settings of MQTT and MQTT-SN and 21 of the two floods were screened on a few seeds.
sweep:
  together:
    - protocols.mqtt.radio.listening.interval: [400 ms, 600 ms]
    - protocols.mqtt-sn.radio.listening.interval: [50 ms, 750 ms, 900 ms, 1000 ms, 1750 ms]
    - protocols.mqtt-sn-free.radio.listening.interval: [900 ms, 1100 ms]
    - protocols.resonance.radio.listening.interval: [350 ms, 750 ms, 900 ms, 1100 ms, 1250 ms]
      protocols.resonance.radio.txPower: [8 dBm, 4 dBm, 8 dBm, 8 dBm, 4 dBm]
      protocols.resonance.ttl: [2, 3, 2, 2, 3]
      protocols.resonance.forward.backoff: [10 s, 20 s, 30 s, 30 s, 60 s]
    - protocols.flood.radio.listening.interval: [900 ms, 1100 ms]
      protocols.flood.ttl: [2, 2]
      protocols.flood.forward.backoff: [30 s, 30 s]
repeat: { seeds: 8 }
