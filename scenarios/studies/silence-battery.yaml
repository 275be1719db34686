title: When does suppression pay if all nodes are battery-powered?
description: >
  The hall of silence-mains.yaml without mains power: any node may relay, on two AA cells, with low-power listening. How
  much does sending only changes extend lifetime, by sampling period and channel check interval? Processor time per
  message is not counted (nodes.awake); with it, suppression saves more.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: silence
duration: 255 min
warmup: 15 min # nodes connect with their first reading
nodes: { count: 15, board: nrf52840, draws: [adxl362], placement: { kind: grid, spacing: 40 m, columns: 5 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms } }
channel: { environment: factory }
battery: { kind: 2-aa-alkaline, temperature: 20 °C }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
protocols:
  every-reading: { kind: mqtt-sn, qos: 0, payload: compact }
  changes: { kind: mqtt-sn, qos: 0, payload: compact, delta: 6 Hz }
show: [lifetime]
sweep:
  sensor.every: [10 s, 30 s, 1 min, 5 min]
  radio.listening.interval: [125 ms, 250 ms, 500 ms, 1 s]
repeat: { seeds: 4 }
