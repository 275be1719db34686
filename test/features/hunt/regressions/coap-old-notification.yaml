title: An old CoAP notification follows a new registration
duration: 6 min
nodes: { count: 1, placement: { kind: grid } }
channel: { environment: ideal }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
protocols:
  coap-confirmable: { kind: coap, confirmable: true }
seed: s2102699515
check: {}
faults:
  - { kind: partition, who: [gateway], at: 142 s, way: out, share: 100 % }
  - { kind: replaying, who: [node-1], at: 190 s, for: 155 s, interval: 10 s, age: 5 min }
