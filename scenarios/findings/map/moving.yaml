title: Nodes that move in and out of their gateway's range
description: >
  Sixteen sensors on coin cells wander over a field at walking pace, and report to a gateway at its centre. Which protocol
  lasts longest within the limits, with each one tuned?
seed: moving
duration: 190 min
warmup: 70 min
nodes:
  count: 16
  gateways: 1
  clockDrift: 20 ppm
  placement: { kind: random, width: 270 m, height: 270 m }
  mobility: { kind: gauss-markov, speed: 1 m/s, every: 10 s } # random waypoint would gather nodes around the gateway
outOfRange: simulate
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
# Moving nodes are costly to simulate, so the runs are short. Episodes are frequent enough for a steady estimate of the error.
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 1 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols:
  mqtt: { kind: mqtt-deadband }
  mqtt-sn:
  mqtt-sn-tsch: { kind: mqtt-sn, radio: { listening: tsch } }
  tree: { kind: resonance, route: tree }
  full-stack: { kind: resonance, route: flood, framing: v-frame, alignment: { anchors: 104, encoders: 3, with: neighbour } }
  flood: { kind: deadband, route: flood } # the search gives it phase locking
  unlocked-flood: { kind: deadband, route: flood, phase: off }
tune: auto
repeat: { seeds: 8 }
