title: Vibration monitoring
description: >
  Fifty vibration sensors in a factory hall report to one gateway. All run on coin cells, the relays too, and have a ternary
  accelerator. The full Resonance stack has all five parts: semantic filter, gossip, V-Frames, Procrustes alignment and phase locking.
  The two hours after the warm-up hold two heartbeats of each idle node.
seed: start
duration: 200 min
warmup: 80 min # until a heartbeat has replaced the first readings that the full stack loses while it starts
nodes: { count: 50, gateways: 1, board: nrf52840, accelerator: slim-llama, clockDrift: 20 ppm, placement: { kind: grid, spacing: 25 m, columns: 10 } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 250 ms, phase: steered, guard: 2 ms } }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
verdict:
  by: lifetime
  require: [nrmse <= 0.06, pdr >= 95 %, p90 latency <= 500 ms]
# Tuned on other seeds (tuning/1 to tuning/8). The wake-up interval matters most: of five from 125 to 330 ms, each protocol has the longest
# whose 95 % intervals lay within the limits. The next one adds 7 to 16 % of lifetime, at a latency near or above the limit.
# Also tried, in shorter runs, for a gain of 1 % at most: the default guard time, coarser filters (12 Hz, 0.2), a compact payload for periodic
# MQTT, and counter-based gossip. Beacons every 2 min cost the full stack 7 %; every 30 min, its error was borderline.
protocols:
  mqtt-periodic: { kind: mqtt, payload: binary }
  mqtt-deadband: { delta: 9 Hz, payload: binary }
  mqtt-sn: { qos: -1, delta: 9 Hz, payload: binary }
  resonance-tree: { kind: resonance, threshold: 0.15, route: tree }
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
repeat: { seeds: 5 }
