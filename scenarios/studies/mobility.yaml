title: Moving nodes
description: >
  Twenty-five nodes report to a gateway a few hops away, and some of them move. MQTT needs RPL to repair its routes, while gossip needs
  none, but floods every message. Which lasts longer at equal error, as the speed and the share of moving nodes grow?
seed: mobility
duration: 110 min
warmup: 80 min # a node whose first message was lost is unknown until its heartbeat
nodes:
  count: 25
  placement: { kind: random, width: 200 m, height: 200 m }
  mobility: { kind: gauss-markov, speed: 1 m/s, share: 20 % } # random waypoint would gather nodes around the gateway
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: office }
routing: rpl # gossip runs without it
outOfRange: simulate
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  mqtt-deadband: { delta: 7 Hz, payload: compact }
  resonance: { threshold: 0.11, route: flood, ttl: 5, forward: counter }
sweep:
  nodes.mobility.share: [0 %, 20 %, 100 %]
  nodes.mobility.speed: [1 m/s, 10 m/s]
  protocols.mqtt-deadband.delta: [3 Hz, 5 Hz, 7 Hz, 11 Hz, 18 Hz]
  protocols.resonance.threshold: [0.05, 0.08, 0.11, 0.18, 0.3]
repeat: { seeds: 8 }
