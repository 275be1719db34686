title: my-rules against stock Resonance and MQTT
description: >
  Nine vibration sensors on coin cells. Both kinds of Resonance run all five parts, and differ only in their rules.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: first
duration: 1 h
warmup: 10 min
nodes: { count: 9, placement: { kind: grid, spacing: 40 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 56, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  my-rules: { kind: resonance, threshold: 0.09, route: flood, framing: v-frame, alignment: { anchors: 84 }, phase: {}, rules: { from: ./my-rules.ts } }
  stock: { kind: resonance, threshold: 0.09, route: flood, framing: v-frame, alignment: { anchors: 84 }, phase: {} }
  mqtt:
  mqtt-deadband: { delta: 6 Hz } # about the change that a threshold of 0.09 stands for with these 29 levels
