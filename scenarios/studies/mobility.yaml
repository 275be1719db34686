title: Moving nodes
description: >
  Twenty-five nodes report to a gateway, and some of them move. MQTT needs RPL to repair its routes, while gossip needs none, but
  floods every message. With equal filters, how do lifetime and delivery change with the speed and the share of moving nodes?
  All rows use low-power listening on purpose. Here, nodes that sleep and relay nothing would reach the gateway too, and last several times as long.
seed: mobility
duration: 140 min
warmup: 80 min # a node whose first message was lost is unknown until its heartbeat
nodes:
  count: 25
  placement: { kind: random, width: 200 m, height: 200 m }
  mobility: { kind: gauss-markov, speed: 1 m/s, share: 20 % } # random waypoint would gather nodes around the gateway
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: office }
routing: rpl # gossip runs without it
outOfRange: simulate
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt-deadband: { delta: 9 Hz, payload: compact } # the change that a threshold of 0.15 stands for
  resonance: { threshold: 0.15, route: flood, ttl: 5, forward: { kind: counter, backoff: 2 s } }
sweep:
  nodes.mobility.share: [0 %, 20 %, 100 %]
  nodes.mobility.speed: [1 m/s, 3 m/s]
  except: [nodes.mobility.share < 20 % and nodes.mobility.speed > 1 m/s]
repeat: { seeds: 5 }
