title: Generated traffic and node groups over TSCH and RPL
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes:
  count: 5
  placement: { kind: grid, spacing: 25 m }
  groups:
    - { name: first, who: [node-1], txPower: 0 dBm, traffic: { kind: periodic, every: 20 s, jitter: 5 s, size: 120 B } }
radio: { kind: ieee802154, listening: tsch }
channel: { environment: factory }
traffic: { kind: poisson, every: 30 s, size: 20 B }
audience: sink
routing: rpl
protocols:
  send-all: { route: tree }
  mqtt-sn: { qos: 1, payload: json }
  coap: { payload: json }
sweep:
  radio.listening: [tsch, { kind: tsch, schedule: minimal }, { kind: tsch, start: cold }, always-on]
  nodes.placement: [{ kind: grid, spacing: 25 m }, { kind: line, spacing: 40 m }]
  nodes.groups.0.txPower: [0 dBm, -8 dBm, 8 dBm]
  rpl.objective: [mrhof, of0]
  rpl.start: [known, cold]
