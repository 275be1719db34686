# These settings were improved by hand. None was chosen on the seeds of this file.
title: Nodes that move in and out of their gateway's range
seed: confirm-moving-4
duration: 15 h
warmup: 3 h
nodes:
  count: 16
  gateways: 1
  clockDrift: 20 ppm
  placement: { kind: random, width: 270 m, height: 270 m }
  mobility: { kind: gauss-markov, speed: 1 m/s, every: 10 s }
outOfRange: simulate
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 1 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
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
    delta: 6.3 Hz
    radio: { txPower: 8 dBm, ccaThreshold: 8 dB, retries: 15, listening: { interval: 1 s, guard: 2 ms } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: of0,
      }
  mqtt-sn:
    kind: mqtt-sn
    qos: -1
    payload: binary
    delta: 6.3 Hz
    radio:
      { txPower: 8 dBm, ccaThreshold: 8 dB, retries: 15, listening: { interval: 2.2 s, guard: 2 ms, retryWait: none } }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: of0,
      }
  mqtt-tsch:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    payload: binary
    responseTimeout: 5 min
    reconnectMax: 20 min
    delta: 7.1 Hz
    radio:
      txPower: 8 dBm
      retries: 15
      listening:
        kind: tsch
        receiveWindow: 1 ms
        beaconInterval: 4 min
        keepAlive: 5 min
        schedule:
          { beaconSlotframe: 6397, unicastSlotframe: 293, broadcastSlotframe: 2459, rootRule: true, rootSlotframe: 23 }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: of0,
      }
  mqtt-sn-tsch:
    kind: mqtt-sn
    qos: -1
    payload: binary
    delta: 7 Hz
    radio:
      txPower: 8 dBm
      retries: 15
      listening:
        kind: tsch
        receiveWindow: 1 ms
        beaconInterval: 4 min
        keepAlive: 5 min
        schedule:
          { beaconSlotframe: 6397, unicastSlotframe: 293, broadcastSlotframe: 2459, rootRule: true, rootSlotframe: 31 }
    rpl:
      {
        minInterval: 32768 ms,
        doublings: 9,
        redundancy: 1,
        probeInterval: "off",
        disInterval: 512 s,
        routeLifetime: 254 min,
        objective: of0,
      }
  flood:
    kind: deadband
    route: flood
    delta: 9 Hz
    ttl: 3
    forward: { kind: counter, threshold: 2, backoff: 500 ms, gatewayEcho: true }
    phase: { search: 30 s, beacon: 15 min, guard: 4 ms }
    radio:
      { txPower: 8 dBm, ccaThreshold: 8 dB, minBackoffExponent: 1, listening: { interval: 1.78 s, phase: steered } }
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
    threshold: 0.15
    vector: binary
    ttl: 3
    forward: { kind: counter, threshold: 2, backoff: 500 ms, gatewayEcho: true }
    phase: { search: 30 s, beacon: 15 min, guard: 4 ms }
    radio: { txPower: 8 dBm, ccaThreshold: 8 dB, minBackoffExponent: 1, listening: { interval: 1.7 s, phase: steered } }
repeat: { seeds: 24 }
