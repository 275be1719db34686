title: A campus of 2,000 nodes
description: Vibration sensors on coin cells, with a gateway for every 25. Each protocol is tuned at this size.
seed: campus
duration: 6 h
warmup: 2 h
nodes:
  count: 2000
  gateways: 80
  clockDrift: 20 ppm
  bootSpread: 30 min # within the default 10 s, MQTT's connections and the alignment would congest the channel
  placement: { kind: grid, spacing: 22 m }
radio: { kind: ieee802154 }
channel: { environment: office }
battery: cr2032
sensor:
  kind: episodes
  every: 60 s
  baseline: 50 Hz
  noise: 2 Hz
  episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz } }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
faults: [{ kind: clock, who: all, pick: 33 %, every: 10 min, for: 1 h, drift: 0.4 ppm, recovery: ignored }] # the clocks wander
protocols:
  mqtt: { kind: mqtt-deadband }
  mqtt-sn:
  full-stack:
    kind: resonance
    route: flood
    framing: v-frame
    alignment: { anchors: 104, encoders: 3, with: neighbour }
tune: auto
