title: A plain flood to which all subscribe
duration: 200 min
warmup: 80 min
nodes:
  { count: 20, gateways: 1, board: nrf52840, clockDrift: 20 ppm, placement: { kind: grid, spacing: 40 m, columns: 5 } }
radio:
  {
    kind: ieee802154,
    ccaThreshold: 5 dB,
    listening: { kind: lpl, interval: 250 ms, guard: 2 ms, afterCorruptCopy: listen },
  }
channel: { environment: office }
battery: { kind: linear, capacity: 100 mAh }
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
audience: { who: all }
protocols:
  flood: { kind: deadband, delta: 12 Hz, route: flood, ttl: 5 }
