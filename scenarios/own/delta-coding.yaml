title: Delta coding of vectors
description: >
  16 cold rooms send 384 trits in V-Frames along a tree, whole or as differences.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
duration: 2 h
warmup: 20 min
nodes: { count: 16, placement: { kind: grid, spacing: 40 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } }
channel: { environment: factory }
battery: cr2032
sensor: { from: ./my-sensor.ts, every: 10 s, setPoint: 4 °C }
encoder: { kind: level-hdc, dimensions: 384, range: [2 °C, 16 °C] }
audience: { who: sink, tolerance: 1 °C }
protocols:
  delta-coding: { kind: resonance, threshold: 0.04, framing: v-frame, rules: ./delta-coding.ts, vector: trit5 }
  stock: { kind: resonance, threshold: 0.04, framing: v-frame, vector: trit5 }
  mqtt-sn: { qos: 0, delta: 0.56 °C } # 0.04 of the encoder's range
repeat: { seeds: 6 }
