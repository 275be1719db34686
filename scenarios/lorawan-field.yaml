title: Hay that heats up in the barns of a valley
description: >
  A hundred temperature sensors in barns over 12 km by 12 km sample every 15 min, and report to two LoRaWAN gateways. Overheating
  hay must be detected within 30 min. What do the network server, confirmed uplinks and a deadband change? They differ in current
  and traffic, but no alarm is missed, and the batteries reach their shelf life.
seed: valley-1
duration: 3 d
warmup: 2 d # until the network server has adapted each device's data rate and power
nodes: { count: 100, board: rak4631, gateways: 2, placement: { kind: random, width: 12 km, height: 12 km } }
radio: { kind: lora, preset: DR5, adaptive: true, region: eu868 }
channel: { environment: open-field }
battery: { kind: linear, capacity: 2400 mAh }
sensor: { kind: episodes, every: 15 min, baseline: 35 °C, noise: 0.5 °C, episode: { every: 48 h, lasts: 2 h, magnitude: [30 °C, 50 °C] } }
audience: { who: sink, tolerance: 3 °C, alarm: { outside: [10 °C, 55 °C] }, grace: 30 min }
show: [missed alarms]
protocols:
  lorawan:
  lorawan-chirpstack: { kind: lorawan, networkServer: chirpstack }
  lorawan-confirmed: { kind: lorawan, confirmed: true }
  lorawan-changes: { kind: lorawan, delta: 3 °C }
