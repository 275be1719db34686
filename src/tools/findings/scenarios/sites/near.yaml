# These settings were improved by hand. None was chosen on the seeds of this file.
title: Reporting to a nearby gateway
seed: confirm-near-2
duration: 16 h
warmup: 4 h
nodes: { count: 24, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 22 m } }
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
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
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]
routing: rpl
protocols:
  mqtt:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 5 min
    delta: 8 Hz
    radio: { txPower: 8 dBm, retries: 15, listening: { kind: sleepy-leaf, pollInterval: 1 h } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: mrhof,
      }
  mqtt-sn:
    kind: mqtt-sn
    qos: -1
    payload: binary
    delta: 6.3 Hz
    radio: { txPower: 8 dBm, retries: 15, listening: { kind: sleepy-leaf, pollInterval: 1 h } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: mrhof,
      }
  flood:
    kind: deadband
    route: flood
    delta: 6.3 Hz
    ttl: 1
    radio: { txPower: 8 dBm, retries: 15, listening: { kind: sleepy-leaf, pollInterval: 1 h } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: mrhof,
      }
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour, preloaded: true }
    threshold: 0.125
    ttl: 1
    radio: { txPower: 8 dBm, retries: 15, listening: { kind: sleepy-leaf, pollInterval: 1 h } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: mrhof,
      }
repeat: { seeds: 40 }
