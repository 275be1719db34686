# These settings were improved by hand. None was chosen on the seeds of this file.
title: Machines in a tunnel share their state (synthetic data)
seed: confirm-machines-7
duration: 16 h
warmup: 4 h
nodes:
  count: 12
  gateways: 1
  clockDrift: 20 ppm
  accelerator: { kind: slim-llama, clock: 25 MHz }
  placement: { kind: line, spacing: 36 m, gateway: middle }
radio: { kind: ieee802154, txPower: 8 dBm }
channel: { environment: office, pathLoss: { shadowing: 3 dB } }
battery: cr2032
sensor: { kind: bearing, every: 20 s }
encoder:
  kind: trained
  model: ../../../../../scenarios/data/bearing-envelope.json
  features:
    { statistics: false, bands: [[16 Hz, 39 Hz]], envelope: [[23 Hz, 30 Hz], [83 Hz, 108 Hz], [126 Hz, 162 Hz]] }
audience: { who: all, hops: 2, grace: 0 s }
verdict:
  by: lifetime
  require: [accuracy >= 90 %, pdr >= 95 %, p90 latency <= 3 s]
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }]
routing: rpl
protocols:
  mqtt:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    responseTimeout: 5 min
    retain: true
    of: label
    delta: 0.9
    radio: { retries: 15, listening: { interval: 680 ms, guard: 2 ms, retryWait: none } }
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
  mqtt-tsch:
    kind: mqtt-deadband
    qos: 0
    keepAlive: 1 h
    topic: "{node}"
    responseTimeout: 5 min
    reconnectMax: 20 min
    retain: true
    of: label
    delta: 0.9
    radio:
      {
        retries: 15,
        listening:
          {
            kind: tsch,
            receiveWindow: 1 ms,
            beaconInterval: 1 min,
            keepAlive: 5 min,
            schedule:
              {
                beaconSlotframe: 6397,
                unicastSlotframe: 97,
                broadcastSlotframe: 2459,
                rootRule: true,
                rootSlotframe: 17,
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
    qos: 0
    keepAlive: 1 h
    retryAfter: 2 min
    of: label
    delta: 0.9
    radio: { retries: 15, listening: { interval: 760 ms, guard: 2 ms, retryWait: none } }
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
    retryAfter: 2 min
    of: label
    delta: 0.9
    radio:
      {
        retries: 15,
        listening:
          {
            kind: tsch,
            receiveWindow: 1 ms,
            beaconInterval: 1 min,
            keepAlive: 5 min,
            schedule:
              {
                beaconSlotframe: 6397,
                unicastSlotframe: 127,
                broadcastSlotframe: 2459,
                rootRule: true,
                rootSlotframe: 17,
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
    of: label
    delta: 0.9
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 900 ms }
    phase: { search: 30 s, beacon: 200 s, guard: 1 ms }
    radio: { minBackoffExponent: 1, listening: { interval: 1.06 s, phase: steered } }
  semantic-flood:
    kind: resonance
    route: flood
    vector: trit5
    threshold: 0.8
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 900 ms }
    phase: { search: 30 s, beacon: 200 s, guard: 1 ms }
    radio: { minBackoffExponent: 1, listening: { interval: 1.06 s, phase: steered } }
  aligned-flood:
    kind: resonance
    route: flood
    vector: trit5
    threshold: 0.48
    alignment: { anchors: 16 }
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 900 ms }
    phase: { search: 30 s, beacon: 200 s, guard: 1 ms }
    radio: { minBackoffExponent: 1, listening: { interval: 1.06 s, phase: steered } }
    encoder:
      [
        { kind: trained, dimensions: 16, weights: ternary, model: ../../../../../scenarios/data/bearing-encoder.json },
        {
          kind: trained,
          dimensions: 32,
          weights: int8,
          seed: 2,
          filters: [12, 12],
          hidden: [48],
          steps: 1500,
          model: ../../../../../scenarios/data/bearing-encoder-2.json,
        },
        {
          kind: trained,
          dimensions: 24,
          weights: ternary,
          seed: 3,
          filters: [8, 12, 12],
          steps: 2000,
          model: ../../../../../scenarios/data/bearing-encoder-3.json,
        },
      ]
  full-stack:
    kind: resonance
    route: flood
    vector: trit5
    threshold: 0.48
    framing: v-frame
    alignment: { anchors: 16 }
    ttl: 3
    forward: { kind: counter, threshold: 3, backoff: 900 ms }
    phase: { search: 30 s, beacon: 200 s, guard: 1 ms }
    radio: { minBackoffExponent: 1, listening: { interval: 1.06 s, phase: steered } }
    encoder:
      [
        { kind: trained, dimensions: 16, weights: ternary, model: ../../../../../scenarios/data/bearing-encoder.json },
        {
          kind: trained,
          dimensions: 32,
          weights: int8,
          seed: 2,
          filters: [12, 12],
          hidden: [48],
          steps: 1500,
          model: ../../../../../scenarios/data/bearing-encoder-2.json,
        },
        {
          kind: trained,
          dimensions: 24,
          weights: ternary,
          seed: 3,
          filters: [8, 12, 12],
          steps: 2000,
          model: ../../../../../scenarios/data/bearing-encoder-3.json,
        },
      ]
repeat: { seeds: 12 }
