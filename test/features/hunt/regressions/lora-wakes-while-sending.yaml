title: A Meshtastic sensor wakes while its radio sends
duration: 8 min
nodes: { count: 3, placement: { kind: grid } }
channel: { environment: ideal }
radio: { kind: lora }
sensor: { kind: episodes, every: 1 min, episode: { every: 10 min, lasts: 3 min } }
protocols:
  meshtastic-roles: { kind: meshtastic, roles: { routerLate: 30 %, sensor: 30 % }, powerSaving: true }
seed: s423939296
check: {}
faults:
  - { kind: babbling, who: [node-2], at: 7.5 min, for: 1 s, interval: 1 s }
