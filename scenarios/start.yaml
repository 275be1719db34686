title: Vibration monitoring
description: >
  Fifty vibration sensors in a factory hall report to one gateway. All run on coin cells, the relays too, and have a ternary
  accelerator. The full Resonance stack has all five parts: semantic filter, gossip, V-Frames, Procrustes alignment and phase locking.
seed: start
duration: 200 min
warmup: 80 min # until a heartbeat has replaced the first readings that the full stack loses while it starts
nodes: { count: 50, gateways: 1, board: nrf52840, accelerator: slim-llama, clockDrift: 20 ppm, placement: { kind: grid, spacing: 13 m, columns: 10 } }
radio: { kind: ieee802154, listening: lpl }
channel: { environment: factory }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
verdict:
  by: lifetime
  require: [nrmse <= 0.06, pdr >= 95 %, p90 latency <= 500 ms]
# `tune` chose these settings on 12 other seeds. To be quick, this scenario has precomputed routes instead of RPL, whose timers need
# hours to settle.
protocols:
  mqtt-periodic:
    kind: mqtt
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 5 min
    radio:
      txPower: 8 dBm
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 500 ms, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 30 min }
  mqtt-deadband:
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 5 min
    delta: 10 Hz
    radio:
      txPower: 8 dBm
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 500 ms, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 30 min }
  mqtt-sn:
    qos: -1
    delta: 6.3 Hz
    payload: binary
    radio:
      txPower: 8 dBm
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 500 ms, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 30 min }
  resonance-tree:
    kind: resonance
    route: tree
    threshold: 0.16
    vector: binary
    radio:
      txPower: 8 dBm
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 500 ms, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 30 min }
  resonance-full:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 192, encoders: 3, with: neighbour }
    threshold: 0.16
    ttl: 2
    radio: { txPower: 0 dBm, ccaThreshold: 10 dB, listening: { interval: 224 ms, phase: steered } }
    forward: { kind: counter, threshold: 2, backoff: 5 s }
    phase: { search: 30 s, guard: 2 ms, beacon: 15 min }
repeat: { seeds: 5 }
