title: RPL on a grid with sleepy leaves and slow Trickle timers
duration: 12 h
warmup: 4 h
nodes: { count: 30, gateways: 1, board: nrf52840, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m } }
radio:
  {
    kind: ieee802154,
    ccaThreshold: 5 dB,
    txPower: 0 dBm,
    listening: { kind: lpl, guard: 2 ms, interval: 1500 ms, afterCorruptCopy: listen },
    leaves: { kind: sleepy-leaf, pollInterval: 1 h },
  }
channel: { environment: office, loss: { kind: gilbert-elliott, rate: 5 %, burst: 200 ms } }
routing: rpl
rpl: { minInterval: 60 s, doublings: 10, redundancy: 1, probeInterval: off }
battery: { kind: linear, capacity: 40 mAh }
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
protocols:
  mqtt-sn: { delta: 12 Hz, qos: -1, payload: binary }
