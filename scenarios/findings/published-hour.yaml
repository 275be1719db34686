title: The published hour
description: >
  One sleepy node beside its gateway takes the 12,000 samples of Resonance's published benchmark. MQTT sends each of them, as
  published. How much of the saving is due to the transport, and how much to the filter, with each filter tuned?
seed: published-hour
nodes: { count: 1, bootSpread: 0 s, samplingPhase: aligned, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: sleepy-leaf, pollInterval: 10 min } }
routing: known # there is only one hop
battery: cr2032
sensor: { kind: published-vibration }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, grace: 0 s }
verdict: { by: lifetime, require: [overallNrmse <= 0.05, missedAlarms <= 5 %, p90 latency <= 100 ms] }
protocols:
  mqtt: { qos: 0, payload: json, topic: "sensors/{node}", keepAlive: 1 h, decimals: 2 }
  every-sample: { kind: mqtt-sn, delta: 0 Hz } # changes only the transport and the payload
  mqtt-deadband:
  mqtt-sn:
  resonance:
references: # the published lifetimes are those of a battery of 2,000 mAh
  - { protocol: mqtt, source: &readme "nick-yudin/resonance-protocol, the benchmark's README", messages: 12000, bytes: 1500 kB, charge: 75 mAh, lifetime: 1.1 d }
  - { protocol: resonance, source: *readme, messages: 120, bytes: 180 kB, charge: 7.2 mAh, lifetime: 11.6 d }
tune: { seeds: 4 } # the samples are the same in every seed
repeat: { seeds: 8 }
