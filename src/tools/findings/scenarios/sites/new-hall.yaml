# The budget chose the check intervals. The other settings were those of neighbours.yaml at that time.
title: Every node subscribes, around a broker
seed: new-hall
duration: 16 h
warmup: 4 h
nodes: { count: 16, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 22 m } }
radio: { kind: ieee802154, txPower: 8 dBm }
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
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 1.5 s]
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]
routing: rpl
protocols:
  mqtt-sn:
    kind: mqtt-sn
    qos: 0
    keepAlive: 1 h
    payload: binary
    retryAfter: 2 min
    delta: 10 Hz
    radio: { retries: 15, listening: { interval: 750 ms, guard: 2 ms } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: "off",
        objective: mrhof,
      }
  flood:
    kind: deadband
    route: flood
    delta: 10 Hz
    ttl: 3
    forward: { kind: counter, threshold: 2, backoff: 90 ms }
    phase: { search: 30 s, beacon: 15 min, guard: 10 ms }
    radio: { listening: { interval: 750 ms, phase: steered } }
repeat: { seeds: 5 }
