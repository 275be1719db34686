title: RPL keeps a detour after a fault, and the new relay draws more, which is no defect
duration: 16 min
nodes: { count: 3, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: lpl }
channel: { environment: factory }
sensor: { kind: episodes, every: 30 s, episode: { every: 10 min, lasts: 3 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }
audience: { who: sink, tolerance: 6, alarm: { outside: [40, 60] }, grace: 1 min }
reporting: { silence: 1 min }
protocols:
  mqtt-qos2: { kind: mqtt, qos: 2, cleanSession: false }
routing: rpl
security: link
seed: s2078592961
check: { recovery: 15 min }
faults:
  - { kind: partition, who: [gateway], at: 0 s, for: 44 s, way: in, share: 70 % }
