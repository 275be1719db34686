title: LEACH against direct transmission
description: Twenty LoRa nodes in a field of 300 m send a reading every 5 min to a gateway about 1 km away, in a town. Both protocols use the same module and frames.
seed: first
duration: 640 min # the measured time holds 30 rounds, so each node is a head three times
warmup: 40 min
lifetime: followed
nodes:
  count: 20
  placement:
    kind: points
    gateways: [[1200 m, 0 m]]
    nodes: [
      [0 m, 0 m], [75 m, 0 m], [150 m, 0 m], [225 m, 0 m], [300 m, 0 m],
      [0 m, 75 m], [75 m, 75 m], [150 m, 75 m], [225 m, 75 m], [300 m, 75 m],
      [0 m, 150 m], [75 m, 150 m], [150 m, 150 m], [225 m, 150 m], [300 m, 150 m],
      [0 m, 225 m], [75 m, 225 m], [150 m, 225 m], [225 m, 225 m], [300 m, 225 m] ]
# At 21 dBm, SF8 is the lowest spreading factor that gets 95 % of the direct frames through.
radio: { kind: lora, spreadingFactor: 8, txPower: 21 dBm }
channel: { environment: urban }
battery: { capacity: 220 mAh }
sensor: { kind: episodes, every: 5 min, baseline: 20 °C, noise: 0.2 °C, episode: { every: 3 h, lasts: 30 min, magnitude: [3 °C, 6 °C], radius: 100 m } }
audience: { who: sink, grace: 10 min } # a reading waits for its slot in the next period
protocols:
  leach: { from: ./leach.ts }
  direct: { from: ./leach.ts, heads: 0 %, periods: 20 }
verdict: { by: lifetime, require: [pdr >= 95 %] }
repeat: { seeds: 5 }
