# This is the flood of neighbours.yaml. On other seeds, both locks lasted longer with a guard of 5 ms than of 10, and FTSP's nodes left one of 2 ms.
title: Phase locking against FTSP in a tunnel
seed: confirm-synchronisation-2
duration: 18 h
warmup: 6 h # both must have locked by then
nodes: { count: 24, gateways: 1, clockDrift: 20 ppm, placement: { kind: line, spacing: 36 m, gateway: middle } }
radio: { kind: ieee802154, txPower: 8 dBm }
channel: { environment: office, pathLoss: { shadowing: 3 dB } }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
audience: { who: all, hops: 2, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s, lockTimeS <= 6 h]
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]
protocols:
  flood:
    kind: deadband
    route: flood
    delta: 10 Hz
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
    phase: { search: 30 s, beacon: 15 min, guard: 5 ms }
    radio: { listening: { interval: 1.1 s, phase: steered } }
  ftsp-flood:
    kind: deadband
    route: flood
    delta: 10 Hz
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
    phase: { coupling: root, beacon: 15 min, guard: 5 ms }
    radio: { listening: { interval: 1.1 s, phase: steered } }
repeat: { seeds: 8 }
