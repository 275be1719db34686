title: Vibration monitoring in a hall without mains power
description: >
  What does the protocol change if relays run on batteries too? Fifty sensors in a hall of 225 m by 100 m sample once a minute,
  one or two hops from the gateway. All use low-power listening, which sets a floor under the current: the protocols that filter
  and route last about equally long, and a flood costs more than sending every sample.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: hall-1
duration: 6 h
nodes: { count: 50, board: nrf52840, gateways: 1, placement: { kind: grid, spacing: 25 m, columns: 10 } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: factory }
battery: { kind: kibam, capacity: 2000 mAh }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
protocols:
  mqtt: { qos: 0, keepAlive: 10 min, payload: json }
  mqtt-compact: { kind: mqtt, payload: compact }
  mqtt-deadband-compact: { kind: mqtt-deadband, delta: 6 Hz, payload: compact }
  mqtt-deadband: { delta: 6 Hz, payload: json }
  mqtt-sn: { qos: -1, delta: 6 Hz, payload: compact }
  coap: { delta: 6 Hz, payload: compact }
  deadband: { delta: 6 Hz }
  resonance: { title: Resonance (gossip), threshold: 6 Hz, ttl: 6, route: flood }
  resonance-tree: { kind: resonance, title: Resonance (filter), threshold: 6 Hz, route: tree }
