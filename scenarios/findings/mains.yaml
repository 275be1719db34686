title: Mains-powered relays, best against best
description: >
  The hall of factory-hall.yaml: fifty vibration sensors, of which the relays are mains-powered and all others sleep on coin cells.
  Does the semantic filter on a routing tree outlast MQTT with a deadband, with both sides tuned?
seed: mains
duration: 6 h
warmup: 2 h
nodes: { count: 50, board: nrf52840, gateways: 1, mains: relays, draws: [adxl362], placement: { kind: grid, spacing: 25 m, columns: 10 } }
radio: { kind: ieee802154, txPower: 0 dBm, listening: always-on, leaves: { kind: sleepy-leaf } }
channel: { environment: factory }
battery: { kind: cr2032, temperature: 20 °C }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols:
  mqtt: { kind: mqtt-deadband, delta: 12 Hz, topic: "{node}", payload: binary, routing: rpl }
  mqtt-sn: { delta: 12 Hz, qos: -1, payload: binary, routing: rpl }
  mqtt-sn-free: { kind: mqtt-sn, delta: 12 Hz, qos: -1, payload: binary }
  mqtt-periodic: { kind: mqtt, topic: "{node}", payload: binary, routing: rpl } # publishes every sample
  mqtt-sn-periodic: { kind: mqtt-sn, qos: -1, payload: binary, routing: rpl }
  tree: { kind: resonance, threshold: 0.2, route: tree, vector: binary, routing: rpl }
# Every filter gets the same six settings. Outside this grid, 9 of MQTT-SN, 4 of MQTT and 9 of the tree were screened.
# The transmit power stays fixed, since it decides which nodes are on mains power. RPL's timers cost only those nodes.
sweep:
  radio.leaves.pollInterval: [20 s, 4 min]
  together:
    protocols.mqtt.delta: [6 Hz, 9 Hz, 12 Hz]
    protocols.mqtt-sn.delta: [6 Hz, 9 Hz, 12 Hz]
    protocols.mqtt-sn-free.delta: [6 Hz, 9 Hz, 12 Hz]
    protocols.tree.threshold: [0.1, 0.15, 0.2]
repeat: { seeds: 3 }
