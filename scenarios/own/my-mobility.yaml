title: my-mobility with two protocols
description: Twelve vibration sensors, half of them on carts.
seed: first
duration: 75 min
warmup: 15 min
nodes:
  count: 12
  placement: { kind: random, width: 40 m, height: 40 m }
  mobility: { from: ./my-mobility.ts, aisle: 10 m, share: 50 % }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
routing: rpl
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt:
  mqtt-deadband: { delta: 6 Hz }
