title: The published benchmark, with its oracle and without
description: >
  The 12,000 vibration samples of the published MQTT-against-Resonance benchmark, reproduced exactly. There, the ground-truth
  label chose the texts that were encoded: `resonance-oracle` repeats that, and sends the published 91 % fewer messages.
  `resonance` encodes the value itself, as a node in the field must, and misses alarms that a deadband reports.
# The benchmark's result file has 9.5 % more bytes and energy for Resonance: it counts 1,536 bytes a packet, and 128 for MQTT.
# Here, vectors are packed as trits, and headers are counted.
seed: published-benchmark
nodes: { count: 1, bootSpread: 0 s, samplingPhase: aligned, clockDrift: 0 ppm }
topology: { kind: line, link: { kind: ideal, latency: 5 ms } }
sensor: { kind: published-vibration }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] } # the range that a reader of the data sheet would choose
audience: { who: sink, grace: 0 s }
protocols:
  mqtt: { decimals: 2, payload: json } # as the benchmark writes 50.23
  send-all:
  deadband: { delta: 5 Hz }
  resonance-oracle: { kind: resonance, threshold: 0.35, route: tree, encoder: { kind: oracle-label } }
  resonance: { threshold: 0.35, route: tree, vector: trit5 }
