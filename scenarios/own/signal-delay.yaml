title: A forwarding delay by signal strength
description: >
  25 vibration sensors flood their states. The rule is compared with a plain flood, with the built-in counter, and with MQTT-SN.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
duration: 40 min
warmup: 10 min
nodes: { count: 25, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 32, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz }
protocols:
  signal-delay: { kind: resonance, threshold: 0.07, route: flood, ttl: 5, phase: {}, rules: ./signal-delay.ts }
  stock: { kind: resonance, threshold: 0.07, route: flood, ttl: 5, phase: {} }
  counter: { kind: resonance, threshold: 0.07, route: flood, ttl: 5, phase: {}, forward: { kind: counter, threshold: 2, backoff: 1 s } }
  mqtt-sn: { qos: 0, delta: 5.6 Hz } # the change that a threshold of 0.07 stands for with these 17 levels
repeat: { seeds: 6 }
