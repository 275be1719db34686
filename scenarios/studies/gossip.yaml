title: Which nodes should repeat a message?
description: >
  Twenty sensors in a hall all subscribe to each other. A message is forwarded by every node (`flood`), by each with a probability
  (`coin`), or only by those that hear no second copy (`counter`). What do fewer forwards save, and how many messages still arrive?
seed: gossip
duration: 140 min
warmup: 80 min # a node whose first message was lost is unknown until its heartbeat
nodes: { count: 20, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 5 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: factory }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
protocols:
  flood: { kind: resonance, threshold: 0.1, ttl: 6 }
  coin: { kind: resonance, threshold: 0.1, ttl: 6, forward: { kind: probabilistic, probability: 0.7 } }
  counter: { kind: resonance, threshold: 0.1, ttl: 6, forward: { kind: counter, threshold: 2, backoff: 2 s } } # a sleeping node needs several channel checks to hear a copy
show: [forwards]
repeat: { seeds: 8 }
