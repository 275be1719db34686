# The budget chose the check intervals. The other settings were those of deep.yaml at that time.
title: A short tunnel with frequent alarms
seed: new-tunnel
duration: 16 h
warmup: 4 h
nodes: { count: 10, gateways: 1, clockDrift: 20 ppm, placement: { kind: line, spacing: 36 m, gateway: end } }
outOfRange: simulate
radio: { kind: ieee802154 }
channel: { environment: office, pathLoss: { shadowing: 3 dB } }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 30 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 2 s]
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]
routing: rpl
protocols:
  mqtt-sn:
    kind: mqtt-sn
    qos: -1
    payload: binary
    delta: 10 Hz
    radio:
      {
        txPower: 8 dBm,
        ccaThreshold: 8 dB,
        retries: 15,
        listening: { interval: 500 ms, guard: 2 ms },
        leaves: { kind: sleepy-leaf, pollInterval: 1 h },
      }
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
    ttl: 14
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
    phase: { search: 30 s, beacon: 15 min, guard: 5 ms }
    radio: { txPower: 8 dBm, ccaThreshold: 8 dB, listening: { interval: 500 ms, phase: steered } }
repeat: { seeds: 5 }
