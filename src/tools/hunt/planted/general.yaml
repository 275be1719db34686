title: Four protocols on small networks
description: The one scenario from which hunt has to find each planted bug. It names no fault and no expectation.
duration: 20 min
warmup: 0 s
nodes: { count: 6, gateways: 1 }
topology: { kind: grid }
sensor: { kind: vibration, every: 15 s }
encoder: { kind: level-hdc, dimensions: 384, range: [20 Hz, 80 Hz] }
audience: { who: sink, grace: 0 s }
reporting: { silence: 1 min }
check: { eventBudget: 500000 }
protocols:
  mqtt-deadband: { delta: 2 Hz, keepAlive: 30 s, cleanSession: false, payload: json }
  # A flood needs the V-Frames' checksum here: without one, corrupted copies cause a broadcast storm even in sound code.
  resonance: { threshold: 0, framing: v-frame, route: flood, forward: plumtree, ttl: 8, seenCache: 256, vector: trit5 }
  meshtastic: { report: { kind: clock, interval: 1 min }, publicChannel: false, repeatReadings: true }
  meshcore: { report: { kind: clock, interval: 1 min }, repeaters: 100 % }
sweep:
  topology.kind: [grid, complete]
  together: # ideal links, slow lossy links, or a radio with sleeping leaves
    topology.link: [null, { kind: lossy, loss: 5 %, retries: 0, latency: [10 ms, 1 s] }, null]
    radio: [null, null, { kind: ieee802154, leaves: { kind: sleepy-leaf, pollInterval: 5 s } }]
    nodes.mains: [null, null, relays]
  routing: [known, rpl]
  audience.who: [sink, all]
  protocols.mqtt-deadband.qos: [1, 2]
  protocols.mqtt-deadband.inflightMessages: [1, 20]
