title: Battery-powered relays, best against best
description: >
  The campus of studies/scale.yaml, with 50 nodes per gateway and every node on a coin cell. Do all five parts of the Resonance stack,
  or its semantic filter on a routing tree, outlast MQTT with a deadband, with both sides tuned?
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: battery
duration: 12 h # DIOs and beacons are rare but costly, so a shorter run would overstate the busiest node's current
warmup: 4 h # covers alignment, and the first heartbeats
nodes: { count: 50, gateways: 1, board: nrf52840, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, guard: 2 ms } }
channel: { environment: office, loss: { kind: gilbert-elliott, rate: 5 %, burst: 200 ms } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols:
  mqtt:
    kind: mqtt-deadband
    delta: 12 Hz # the change that a threshold of 0.2 stands for
    topic: "{node}"
    payload: binary
    radio: { leaves: { kind: sleepy-leaf, pollInterval: 1 h } }
    routing: rpl
    rpl: { minInterval: 60 s, doublings: 10, redundancy: 1, probeInterval: off }
  mqtt-sn:
    delta: 12 Hz
    qos: -1
    payload: binary
    radio: { leaves: { kind: sleepy-leaf, pollInterval: 1 h } }
    routing: rpl
    rpl: { minInterval: 60 s, doublings: 10, redundancy: 1, probeInterval: off }
  mqtt-sn-free:
    kind: mqtt-sn
    delta: 12 Hz
    qos: -1
    payload: binary
    radio: { leaves: { kind: sleepy-leaf, pollInterval: 1 h } }
  tree:
    kind: resonance
    threshold: 0.2
    vector: binary
    route: tree
    radio: { leaves: { kind: sleepy-leaf, pollInterval: 1 h } }
    routing: rpl
    rpl: { minInterval: 60 s, doublings: 10, redundancy: 1, probeInterval: off }
  resonance:
    threshold: 0.2
    vector: binary
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour } # with only 96, one per dimension, some seeds never align
    route: flood
    ttl: 2
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
    radio: { ccaThreshold: 10 dB, listening: { phase: steered } } # weak strobes wake nobody
  flood:
    kind: deadband
    delta: 12 Hz
    route: flood
    ttl: 2
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
    radio: { ccaThreshold: 10 dB, listening: { phase: steered } } # weak strobes wake nobody
# Each column is one candidate. Before this grid was fixed, and to check it afterwards,
# over 55 settings of MQTT and MQTT-SN and over 47 of the floods were screened on one to ten seeds.
# The full stack stops at 4 dBm: with version 0.7.0, its anchors congested a network of 300 nodes at 8 dBm.
sweep:
  together:
    - protocols.mqtt.radio.listening.interval: [1000 ms, 1250 ms, 1000 ms, 1500 ms, 2000 ms]
      protocols.mqtt.radio.txPower: [0 dBm, 4 dBm, 8 dBm, 8 dBm, 8 dBm]
    - protocols.mqtt-sn.radio.listening.interval: [500 ms, 1250 ms, 1500 ms, 2000 ms, 1000 ms, 2000 ms, 3000 ms, 4000 ms, 6000 ms]
      protocols.mqtt-sn.radio.txPower: [4 dBm, 0 dBm, 0 dBm, 4 dBm, 8 dBm, 8 dBm, 8 dBm, 8 dBm, 8 dBm]
    - protocols.mqtt-sn-free.radio.listening.interval: [2000 ms, 3000 ms, 4000 ms, 6000 ms]
      protocols.mqtt-sn-free.radio.txPower: [8 dBm, 8 dBm, 8 dBm, 8 dBm]
    - protocols.tree.radio.listening.interval: [500 ms, 1250 ms, 1500 ms, 2000 ms, 1000 ms, 2000 ms, 3000 ms, 4000 ms, 6000 ms]
      protocols.tree.radio.txPower: [4 dBm, 0 dBm, 0 dBm, 4 dBm, 8 dBm, 8 dBm, 8 dBm, 8 dBm, 8 dBm]
    - protocols.resonance.radio.listening.interval: [550 ms, 1250 ms, 1400 ms, 1750 ms, 1500 ms, 1600 ms, 1750 ms]
      protocols.resonance.radio.txPower: [4 dBm, 0 dBm, 0 dBm, 0 dBm, 0 dBm, 4 dBm, 4 dBm]
      protocols.resonance.forward:
        - { kind: probabilistic, probability: 0.3 }
        - { kind: counter, threshold: 2, backoff: 5 s }
        - { kind: counter, threshold: 2, backoff: 5 s }
        - { kind: counter, threshold: 2, backoff: 15 s }
        - { kind: probabilistic, probability: 0.35 }
        - { kind: probabilistic, probability: 0.3 }
        - { kind: probabilistic, probability: 0.15 }
    - protocols.flood.radio.listening.interval: [1000 ms, 1250 ms, 1150 ms, 1500 ms]
      protocols.flood.radio.txPower: [0 dBm, 0 dBm, 4 dBm, 4 dBm]
      protocols.flood.forward:
        - { kind: counter, threshold: 2, backoff: 4 s }
        - { kind: probabilistic, probability: 0.35 }
        - { kind: probabilistic, probability: 0.35 }
        - { kind: probabilistic, probability: 0.15 }
repeat: { seeds: 6 }
