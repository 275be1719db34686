title: Readings up, and commands to random nodes
description: A base for `resonance hunt`, which varies the network, the faults and the settings under `sweep`.
duration: 30 min
warmup: 0 s
nodes:
  count: 5
  placement: { kind: grid, spacing: 25 m }
radio: { kind: ieee802154, listening: always-on }
channel: { environment: factory }
sensor: { kind: vibration, every: 30 s }
traffic: { kind: poisson, every: 10 s, size: 12 B, from: gateways, to: random }
reporting: { silence: 1 min }
routing: rpl
protocols:
  send-all:
  flood: { kind: send-all, route: flood, ttl: 8 }
  resonance: { threshold: 3 Hz }
  resonance-full: { threshold: 3 Hz }
  mqtt: { payload: json }
  mqtt-sn: { payload: json }
sweep:
  radio.listening: [always-on, lpl, tsch]
  nodes.placement: [{ kind: grid, spacing: 25 m }, { kind: line, spacing: 40 m }]
  nodes.gateways: [1, 2]
  traffic.from: [gateways, node-1]
  traffic.to: [random, leaves]
  protocols.mqtt.qos: [0, 1]
  protocols.mqtt-sn.qos: [0, 1]
  protocols.mqtt-sn.sleep: [off, 20 s]
