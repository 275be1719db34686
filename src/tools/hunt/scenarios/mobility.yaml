title: Moving nodes
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes:
  count: 5
  placement: { kind: random, width: 120 m, height: 120 m }
  mobility: { kind: random-waypoint, speed: 1 m/s, pause: 30 s, share: 60 % }
radio: { kind: ieee802154, listening: lpl }
channel: { environment: factory }
routing: rpl
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 1 min }
protocols:
  mqtt: { payload: json }
  mqtt-sn: { qos: 1, payload: json }
  coap: { payload: json }
  send-all:
  flood: { kind: resonance, threshold: 0.1, route: flood, ttl: 8, vector: trit5 }
sweep:
  radio:
    - { kind: ieee802154, listening: lpl }
    - { kind: ieee802154, listening: always-on, leaves: { kind: sleepy-leaf, pollInterval: 5 s } }
    - { kind: ieee802154, listening: always-on, leaves: csl }
  nodes.mobility.speed: [1 m/s, 10 m/s]
