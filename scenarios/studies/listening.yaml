title: What does a longer channel check interval save and cost?
description: >
  Twenty vibration sensors report changes over low-power listening. Checking the channel less often extends the lifetime, and adds
  latency. The interval matters more than the protocol.
  All rows use low-power listening on purpose. Here, nodes that sleep and relay nothing would reach the gateway too, and last several times as long.
seed: listening
duration: 3 h
warmup: 10 min
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
protocols:
  mqtt-deadband: { delta: 6 Hz, payload: compact }
  resonance-tree: { kind: resonance, title: Resonance (filter), threshold: 6 Hz, route: tree }
sweep:
  radio.listening.interval: [250 ms, 500 ms, 1 s, 2 s, 4 s]
repeat: { seeds: 8 }
