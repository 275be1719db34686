# By site and protocol: the best settings that earlier searches found. From `paper` on, they were chosen by hand.
# RPL's timers and the beacon interval are the longest that the ladders allow.
hall:
  mqtt-sn:
    kind: mqtt-sn
    delta: 4.5 Hz
    radio:
      {
        listening: { interval: 2000 ms, guard: 2 ms },
        txPower: 8 dBm,
        leaves: { kind: sleepy-leaf, pollInterval: 3600 s },
        retries: 15,
      }
    rpl: { minInterval: 32768 ms, doublings: 9, redundancy: 1, probeInterval: off, routeLifetime: 254 min }
    payload: binary
    qos: -1
  gossip:
    kind: resonance
    threshold: 0.112
    route: flood
    radio: { listening: { interval: 1000 ms, phase: steered }, txPower: 4 dBm }
    vector: binary
    encoder: { dimensions: 96 }
    ttl: 2
    forward: { kind: counter, threshold: 2, backoff: 6000 ms }
    phase: { beacon: 15 min, search: 30 s, guard: 2 ms }
tunnel:
  mqtt-sn:
    kind: mqtt-sn
    delta: 6.3
    radio:
      {
        listening: { interval: 1800 ms, guard: 2 ms },
        txPower: 8 dBm,
        leaves: { kind: sleepy-leaf, pollInterval: 3600 s },
        retries: 15,
      }
    rpl: { minInterval: 32768 ms, doublings: 9, redundancy: 1, probeInterval: off, routeLifetime: 254 min }
    payload: binary
    qos: -1
  gossip:
    kind: resonance
    threshold: 0.09
    route: flood
    radio: { listening: { interval: 800 ms, phase: steered }, txPower: 8 dBm }
    vector: binary
    encoder: { dimensions: 96 }
    ttl: 4
    forward: { kind: counter, threshold: 2, backoff: 1500 ms }
    phase: { beacon: 15 min, search: 30 s, guard: 2 ms }
cell:
  mqtt-sn:
    kind: mqtt-sn
    delta: 8 Hz
    radio: { listening: { interval: 1000 ms, guard: 2 ms }, txPower: 8 dBm, retries: 15 }
    rpl: { minInterval: 32768 ms, doublings: 9, redundancy: 1, probeInterval: off, routeLifetime: 254 min }
    payload: binary
    qos: 0
    retryAfter: 2 min
  resonance:
    kind: resonance
    threshold: 0.125
    radio: { listening: { interval: 1000 ms, phase: steered }, txPower: 8 dBm }
    vector: binary
    encoder: { dimensions: 48 }
    ttl: 2
    forward: { kind: counter, threshold: 2, backoff: 6000 ms }
    phase: { beacon: 15 min, search: 30 s, guard: 2 ms }
conveyor:
  mqtt-sn:
    kind: mqtt-sn
    delta: 1.6 A
    radio: { listening: { interval: 500 ms, guard: 2 ms }, txPower: 8 dBm, retries: 15 }
    rpl: { minInterval: 32768 ms, doublings: 9, redundancy: 1, probeInterval: off, routeLifetime: 254 min }
    payload: binary
    qos: 0
    retryAfter: 2 min
  resonance:
    kind: resonance
    threshold: 0.112
    radio: { listening: { interval: 710 ms, phase: steered }, txPower: 8 dBm }
    vector: binary
    encoder: { dimensions: 96 }
    ttl: 3
    forward: { kind: counter, threshold: 2, backoff: 4500 ms }
    phase: { beacon: 15 min, search: 30 s, guard: 2 ms }
meadow:
  mqtt-deadband:
    kind: mqtt-deadband
    delta: 5
    radio: { preset: DR5, adaptive: false }
    payload: binary
    topic: "{node}"
  resonance:
    kind: resonance
    threshold: 0.14
    radio: { preset: DR5, adaptive: false }
    vector: binary
    encoder: { dimensions: 48 }
paper:
  mqtt-sn:
    kind: mqtt-sn
    delta: 12 Hz
    qos: -1
    payload: binary
    radio:
      { txPower: 8 dBm, listening: { interval: 2 s, guard: 2 ms }, leaves: { kind: sleepy-leaf, pollInterval: 1 h } }
    rpl: { minInterval: 32768 ms, doublings: 9, redundancy: 1, probeInterval: off, routeLifetime: 254 min }
  full-stack:
    kind: resonance
    threshold: 0.2
    vector: binary
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    route: flood
    ttl: 2
    forward: { kind: probabilistic, probability: 0.3 }
    phase: { beacon: 15 min, search: 60 s, guard: 2 ms }
    radio: { txPower: 4 dBm, ccaThreshold: 10 dB, listening: { interval: 1600 ms, phase: steered, guard: 2 ms } }
roaming:
  mqtt-sn:
    kind: mqtt-sn
    delta: 4 Hz
    qos: -1
    payload: binary
    radio: { txPower: 8 dBm, ccaThreshold: 10 dB, retries: 15, listening: { interval: 500 ms, guard: 2 ms } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: off,
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: of0,
      }
near:
  full-stack:
    kind: resonance
    threshold: 0.14
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    route: flood
    ttl: 2
    forward: { kind: counter, threshold: 2, backoff: 9 s }
    phase: { beacon: 15 min, search: 30 s, guard: 2 ms }
    radio: { txPower: 0 dBm, listening: { interval: 1.4 s, phase: steered } }
labels:
  flood:
    kind: deadband
    delta: 0.99
    of: label
    route: flood
    ttl: 2
    forward: flood
    phase: off
    filter: { smoothing: 0 }
    radio: { listening: { interval: 500 ms } }
direct:
  mqtt-sn:
    kind: mqtt-sn
    delta: 8 Hz
    qos: -1
    payload: binary
    radio: { txPower: 8 dBm, retries: 15, listening: { kind: sleepy-leaf, pollInterval: 1 h } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: off,
        disInterval: 512 s,
        routeLifetime: 254 min,
      }
wander:
  flood:
    kind: deadband
    delta: 10 Hz
    route: flood
    ttl: 3
    forward: flood
    phase: { beacon: 15 min, search: 30 s, guard: 10 ms }
    radio: { listening: { interval: 630 ms, phase: steered } }
