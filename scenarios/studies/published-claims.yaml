title: The published hour, by radio
description: >
  The 12,000 vibration samples behind "12,000 packets become 120, 90 % less energy, 10.5 times the battery life", sent
  over IEEE 802.15.4. The saving depends on how the radio listens: one that is always on saves nothing, as the warning
  says. The claim is that of the benchmark's README; its own comparison.json reports 1,095 packets, and 9.5 % more bytes
  and energy than with MQTT.
seed: published-claims
nodes: { count: 1, bootSpread: 0 s, samplingPhase: aligned, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
sensor: { kind: published-vibration }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: { who: sink, grace: 0 s }
protocols:
  mqtt: { decimals: 2, payload: json } # as the benchmark writes 50.23
  deadband: { delta: 5 Hz }
  resonance-oracle: { kind: resonance, threshold: 0.35, route: tree, encoder: { kind: oracle-label } }
  resonance: { threshold: 0.35, route: tree, vector: trit5 }
references:
  - { protocol: mqtt, source: &readme "nick-yudin/resonance-protocol, the benchmark's README", messages: 12000, bytes: 1500 kB, charge: 75 mAh, lifetime: 1.1 d }
  - { protocol: resonance-oracle, source: *readme, messages: 120, bytes: 180 kB, charge: 7.2 mAh, lifetime: 11.6 d }
sweep:
  radio.listening: [{ kind: always-on }, { kind: lpl, interval: 125 ms }, { kind: sleepy-leaf, pollInterval: 10 min }]
repeat: { seeds: 1 } # every seed replays the same hour
