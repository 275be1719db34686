# These settings were improved by hand. None was chosen on the seeds of this file.
title: Reporting to a gateway along a tunnel
seed: confirm-deep-9
duration: 16 h
warmup: 4 h
nodes: { count: 24, gateways: 1, clockDrift: 20 ppm, placement: { kind: line, spacing: 36 m, gateway: end } }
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
  mqtt-tsch:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 5 min
    reconnectMax: 20 min
    delta: 10 Hz
    radio:
      {
        txPower: 8 dBm,
        retries: 15,
        listening:
          {
            kind: tsch,
            receiveWindow: 1 ms,
            beaconInterval: 1 min,
            keepAlive: 2 min,
            schedule:
              {
                beaconSlotframe: 6397,
                unicastSlotframe: 59,
                broadcastSlotframe: 2459,
                rootRule: true,
                rootSlotframe: 19,
              },
          },
      }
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
    delta: 10 Hz
    radio:
      {
        txPower: 8 dBm,
        ccaThreshold: 8 dB,
        retries: 15,
        listening: { interval: 390 ms, guard: 2 ms, retryWait: none },
        leaves: { kind: sleepy-leaf, pollInterval: 1 h },
      }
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
  mqtt-sn-tsch:
    kind: mqtt-sn
    qos: -1
    payload: binary
    delta: 10 Hz
    radio:
      {
        txPower: 8 dBm,
        retries: 15,
        listening:
          {
            kind: tsch,
            receiveWindow: 1 ms,
            beaconInterval: 1 min,
            keepAlive: 2 min,
            schedule:
              {
                beaconSlotframe: 6397,
                unicastSlotframe: 67,
                broadcastSlotframe: 2459,
                rootRule: true,
                rootSlotframe: 19,
              },
          },
      }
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
  tree-tsch:
    kind: resonance
    route: tree
    threshold: 0.16
    vector: binary
    radio:
      {
        txPower: 8 dBm,
        retries: 15,
        listening:
          {
            kind: tsch,
            receiveWindow: 1 ms,
            beaconInterval: 1 min,
            keepAlive: 2 min,
            schedule:
              {
                beaconSlotframe: 6397,
                unicastSlotframe: 67,
                broadcastSlotframe: 2459,
                rootRule: true,
                rootSlotframe: 19,
              },
          },
      }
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
    delta: 10 Hz
    ttl: 14
    forward: { kind: counter, threshold: 4, backoff: 10 ms }
    phase: { search: 30 s, beacon: 15 min, guard: 2 ms }
    radio:
      { txPower: 8 dBm, ccaThreshold: 8 dB, minBackoffExponent: 1, listening: { interval: 290 ms, phase: steered } }
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.16
    ttl: 14
    forward: { kind: counter, threshold: 4, backoff: 10 ms }
    phase: { search: 30 s, beacon: 15 min, guard: 2 ms }
    radio:
      { txPower: 8 dBm, ccaThreshold: 8 dB, minBackoffExponent: 1, listening: { interval: 290 ms, phase: steered } }
repeat: { seeds: 16 }
