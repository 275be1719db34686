title: The full Resonance stack on fifty nodes
duration: 200 min
warmup: 80 min
nodes:
  {
    count: 50,
    gateways: 1,
    board: nrf52840,
    accelerator: slim-llama,
    clockDrift: 20 ppm,
    placement: { kind: grid, spacing: 25 m, columns: 10 },
  }
radio:
  {
    kind: ieee802154,
    ccaThreshold: 5 dB,
    listening: { kind: lpl, interval: 250 ms, phase: steered, guard: 2 ms, afterCorruptCopy: listen },
  }
channel: { environment: factory }
battery: { kind: linear, capacity: 40 mAh }
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
protocols:
  resonance-full:
    kind: resonance
    threshold: 0.15
    route: flood
    ttl: 2
    forward: { kind: probabilistic, probability: 0.4 }
    framing: v-frame
    alignment: { anchors: 192, encoders: 3, with: neighbour }
    phase: { beacon: 10 min, search: 20 s }
    radio: { listening: { interval: 200 ms } }
