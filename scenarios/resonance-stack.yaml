title: The whole Resonance stack on a campus
description: >
  MQTT, MQTT with a deadband, and Resonance with all five parts: semantic filter, gossip, V-Frames, Procrustes alignment and
  phase locking. All see the same samples and losses, and all relays run on batteries. The hour after the warm-up holds one
  heartbeat of each idle node.
  All rows use low-power listening on purpose. A routed protocol can last longer on TSCH, which tune tries.
seed: campus
duration: 130 min
warmup: 70 min # until a heartbeat has replaced the first readings that the stack loses while it starts
nodes: { count: 2000, gateways: 40, board: nrf52840, accelerator: slim-llama, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { pathLoss: { kind: log-distance, exponent: 3, shadowing: 4 dB }, loss: { kind: gilbert-elliott, rate: 5 %, burst: 200 ms } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
protocols:
  mqtt:
  mqtt-deadband: { delta: 9 Hz } # the change that a threshold of 0.15 stands for
  resonance:
    threshold: 0.15
    route: flood
    ttl: 3
    forward: { kind: probabilistic, probability: 0.4 }
    framing: v-frame
    alignment: { anchors: 192, encoders: 3, with: neighbour }
    phase: { coupling: mean }
