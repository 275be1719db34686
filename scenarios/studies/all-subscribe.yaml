title: Every node subscribes
description: >
  Forty-nine nodes on coin cells each want every other node's readings. A broker sends one copy per subscriber, while gossip floods
  once. Which lasts longer with equal filters, within the same limits on error, delivery and latency?
seed: all-subscribe
duration: 2 h
warmup: 80 min # outlasts the first heartbeat, which brings many subscribers their first values
nodes: { count: 49, gateways: 1, placement: { kind: grid, spacing: 25 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 125 ms, phase: steered } }
channel: { environment: office }
battery: cr2032
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 1 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: all, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
protocols:
  mqtt-deadband: { delta: 9 Hz, payload: compact, retain: true } # a late subscriber gets the last values
  mqtt-sn: { qos: 0, delta: 9 Hz }
  mqtt-sn-tsch:
    kind: mqtt-sn
    qos: 0
    delta: 9 Hz
    radio:
      retries: 15
      listening:
        kind: tsch
        receiveWindow: 1 ms
        beaconInterval: 1 min
        keepAlive: 2 min
        schedule: { beaconSlotframe: 6397, unicastSlotframe: 53, broadcastSlotframe: 2459, rootRule: true }
  resonance:
    threshold: 0.15 # a change of 9 Hz
    route: flood
    ttl: 5
    forward: { kind: probabilistic, probability: 0.6 }
    framing: v-frame
    alignment: { anchors: 192, encoders: 3, with: neighbour }
    phase: { coupling: mean, guard: 10 ms }
    radio: { listening: { interval: 630 ms } }
verdict: { by: lifetime, require: [overall error <= 3 Hz, pdr >= 95 %, p90 latency <= 3 s] }
repeat: { seeds: 4 }
