title: The filter's gain against the sampling rate
description: >
  Six sensors reach the gateway directly, and sleep between their messages. How much longer do they last with a deadband than if
  they send every sample, in batches where the latency limit allows that?
seed: confirm-filtering
duration: 2 h
warmup: 1 h
nodes: { count: 6, gateways: 1, clockDrift: 20 ppm, placement: { kind: grid, spacing: 10 m } }
radio: { kind: ieee802154, retries: 15, listening: { kind: sleepy-leaf, pollInterval: 30 min } }
channel: { environment: office }
battery: cr2032
sensor:
  {
    kind: episodes,
    every: 60 s,
    baseline: 50 Hz,
    noise: 2 Hz,
    episode: { every: 4 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] },
  }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz], hysteresis: 0 Hz }, grace: 60 s }
verdict:
  by: lifetime
  require: [overallNrmse <= 0.05, pdr >= 95 %, missedAlarms <= 5 %, p90 latency <= 3 s]
routing: known # there is only one hop
# The power and the deadbands were chosen on other seeds. The batches were set by hand, to fill the latency limit.
# Both use that power, since a higher one would cost usable charge.
protocols:
  every-sample: { kind: mqtt-sn, qos: -1, payload: binary, radio: { txPower: -4 dBm } }
  mqtt-sn: { qos: -1, payload: binary, delta: 10 Hz, radio: { txPower: -4 dBm } }
sweep:
  together:
    sensor.every: [300 ms, 1 s, 3 s, 10 s, 60 s]
    protocols.every-sample.batch: [2.8 s, 2.1 s, "off", "off", "off"]
    protocols.mqtt-sn.delta: [8 Hz, 7.5 Hz, 10 Hz, 10 Hz, 10 Hz]
    duration: [5 h, 5 h, 7 h, 13 h, 25 h]
repeat: { seeds: 4 }
