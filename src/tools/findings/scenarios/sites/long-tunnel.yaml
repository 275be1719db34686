# These are the settings of neighbours.yaml, adjusted on a tunnel of 240 nodes and on other seeds.
# The guard time is wider, since some of the 2,016 nodes left one of 10 ms on other seeds.
title: Neighbours in a tunnel of 2,016 nodes
seed: confirm-long-tunnel-4
duration: 10 h
warmup: 4 h
nodes: { count: 2016, gateways: 84, clockDrift: 20 ppm, placement: { kind: line, spacing: 36 m } }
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
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: all, hops: 2, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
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
    radio: { retries: 15, listening: { interval: 330 ms, guard: 2 ms, retryWait: none } }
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
    qos: 0
    keepAlive: 1 h
    payload: binary
    retryAfter: 2 min
    delta: 10 Hz
    radio:
      {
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
                unicastSlotframe: 37,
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
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.16
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 90 ms }
    phase: { search: 30 s, beacon: 15 min, guard: 30 ms }
    radio: { listening: { interval: 1 s, phase: steered } }
repeat: { seeds: 3 }
