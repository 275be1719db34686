title: my-sensor with three protocols
description: Twelve thermometers in cold stores, with readings of your own.
seed: first
duration: 1 h
nodes: { count: 12, mains: relays, placement: { kind: grid, spacing: 20 m, columns: 4 } }
channel: { environment: factory }
battery: cr2032
sensor: { from: ./my-sensor.ts, every: 10 s, setPoint: 4 °C }
audience: { who: sink, tolerance: 1 °C, alarm: { above: 8 °C }, grace: 60 s }
protocols:
  deadband: { delta: 1 °C }
  mqtt:
  mqtt-deadband: { delta: 1 °C }
