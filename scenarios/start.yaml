title: "MQTT against Resonance: coin-cell sensors in a plant, with equal filters"
description: >
  Twenty-four vibration sensors stand in three rows, and report to a gateway in the middle. The far ones need relays, which run on
  coin cells too. Each node has an accelerometer and a ternary accelerator. The full Resonance stack has all five parts: semantic
  filter, gossip, V-Frames, Procrustes alignment and phase locking. Only the gateway needs the readings, so it repeats each event to end the flood.
  All filters withhold the same change, and the three routed ones share their radio settings.
  The settings were chosen on other seeds, for an overall error of at most 5 %, a PDR of at least 95 % and a p90 latency of at most 3 s.
seed: start
duration: 430 min # six measured hours, in which each locked node sends one long beacon for discovery
warmup: 70 min # until a heartbeat has replaced the first readings that the full stack loses while it starts
nodes:
  count: 24
  gateways: 1
  board: nrf52840
  draws: [adxl362]
  accelerator: { kind: slim-llama, clock: 25 MHz }
  clockDrift: 20 ppm
  placement: { kind: grid, spacing: 70 m, columns: 8 }
radio: { kind: ieee802154, txPower: 8 dBm, listening: lpl }
routing: known # precomputed routes cost nothing; RPL's timers would need hours to settle
channel: { environment: factory, pathLoss: { shadowing: 0 dB } } # without random obstacles, every seed needs the same relays
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 2 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
# `tune` chose each protocol's settings with low-power listening, on 12 other seeds (`seed: start-tuning`), for
# verdict: { by: lifetime, require: [overallNrmse <= 0.05, pdr >= 95 %, p90 latency <= 3 s] }
# The filters were fixed. The deadbands equal Resonance's threshold, which is 11 of 96 steps over 60 Hz. The routed filters check
# every 1.12 s: of 1.12, 1.25 and 1.4 s, that is the longest at which all three keep the limit on latency, on 12 to 24 of those seeds.
protocols:
  mqtt-periodic:
    title: MQTT (plain)
    kind: mqtt
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 5 min
    radio: { ccaThreshold: 8 dB, retries: 15, listening: { interval: 900 ms, guard: 2 ms } }
  mqtt-deadband:
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 5 min
    delta: 6.88 Hz
    radio:
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 1.12 s, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 1 h }
  mqtt-sn:
    qos: -1
    delta: 6.88 Hz
    payload: binary
    radio:
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 1.12 s, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 1 h }
  resonance-tree:
    title: Resonance (filter)
    kind: resonance
    route: tree
    threshold: 0.112
    vector: binary
    radio:
      ccaThreshold: 8 dB
      retries: 15
      listening: { interval: 1.12 s, guard: 2 ms }
      leaves: { kind: sleepy-leaf, pollInterval: 1 h }
  resonance-full:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.112
    ttl: 4
    radio: { ccaThreshold: 10 dB, listening: { interval: 1.25 s, phase: steered } }
    forward: { kind: counter, threshold: 2, backoff: 300 ms, gatewayEcho: true }
    phase: { search: 30 s, beacon: 337 s, guard: 2 ms }
repeat: { seeds: 4 }
