title: Orphaned leaves acknowledge each other while they search for a parent
duration: 20 min
nodes: { count: 3, mains: relays, placement: { kind: grid, spacing: 40 m, columns: 2 } }
channel: { environment: factory }
sensor: { kind: vibration, every: 10 s }
protocols:
  my-protocol: { from: ../../../../scenarios/own/my-protocol.ts, delta: 1 Hz }
seed: s827372892
check: { recovery: 10 min }
faults:
  - { kind: jammed, who: [gateway], at: 368 s, share: 100 % }
  - { kind: jammed, who: [node-3], at: 368 s, for: 139 s, share: 100 % }
  - { kind: jammed, who: [node-3], at: 554 s, share: 100 % }
