title: Reporting to a gateway over the links of IoT-LAB Grenoble
description: >
  The sensors of near.yaml stand in the corridors of the IoT-LAB testbed in Grenoble, with each link's measured quality on each channel.
  Which protocol lasts longest within the limits, with each one tuned?
seed: grenoble
duration: 6 h
warmup: 2 h
nodes: { clockDrift: 20 ppm }
topology: { kind: file, path: first-day.k7.gz, gatewayNodes: ["0"] }
radio:
  kind: ieee802154
  channel: 15 # the trace's best, as a site survey would find it
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
protocols: # one of each kind, since this site is costly to simulate
  mqtt-sn:
  mqtt-sn-tsch: { kind: mqtt-sn, radio: { listening: tsch } }
  flood: { kind: deadband, route: flood }
tune: { seeds: 8 } # the links are the same in every seed
repeat: { seeds: 8 }
