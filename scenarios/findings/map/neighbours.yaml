title: Neighbours in a tunnel need each other's readings
description: >
  Twenty-four sensors on coin cells line a tunnel, and each needs the readings of those within two hops. The broker stands in the
  middle. Which protocol lasts longest within the limits, with each one tuned?
seed: neighbours
duration: 6 h
warmup: 2 h
nodes: { count: 24, gateways: 1, clockDrift: 20 ppm, placement: { kind: line, spacing: 36 m, gateway: middle } }
radio: { kind: ieee802154, txPower: 8 dBm } # the range decides which nodes are within two hops, so it is not tuned
channel: { environment: office, pathLoss: { shadowing: 3 dB } } # an office's 7 dB would cut the line in some seeds
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: all, hops: 2, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols:
  mqtt: { kind: mqtt-deadband }
  mqtt-sn:
  full-stack: { kind: resonance, route: flood, framing: v-frame, alignment: { anchors: 104, encoders: 3, with: neighbour } }
  flood: { kind: deadband, route: flood } # the search gives it phase locking
  unlocked-flood: { kind: deadband, route: flood, phase: off }
  ftsp-flood: # its nodes follow the gateway's clock instead of each other's
    { kind: deadband, route: flood, phase: { coupling: root, guard: 2 ms }, radio: { listening: { phase: steered } } }
tune: auto
repeat: { seeds: 12 }
