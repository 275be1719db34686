title: Gossip by unicast against a flood
description: Twelve sensors in a tunnel need the readings of those within two hops. No node synchronises its wake-ups, so a broadcast must be strobed for a whole check interval, while a unicast is short.
seed: first
duration: 8 h # the measured time holds one hello of each node
warmup: 2 h
nodes: { count: 12, clockDrift: 20 ppm, placement: { kind: line, spacing: 36 m, gateway: middle } }
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: lpl, guard: 2 ms } }
channel: { environment: office, pathLoss: { shadowing: 3 dB } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: all, hops: 2, tolerance: 6 Hz }
protocols:
  unicast: { from: ./unicast-gossip.ts, delta: 10 Hz, weakest: -87, ttl: 4, radio: { listening: { interval: 800 ms } } }
  flood: { kind: deadband, route: flood, delta: 10 Hz, ttl: 3, radio: { listening: { interval: 355 ms } } }
verdict: { by: lifetime, require: [pdr >= 95 %, p90 latency <= 3 s] }
repeat: { seeds: 5 }
