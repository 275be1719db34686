title: Keep-alive of MQTT.js
description: Sensors publish changes and subscribe to each other. Without faults, no version of MQTT.js fails.
seed: first
duration: 10 min
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: vibration, every: 20 s }
audience: sink
protocols:
  mqtt-js: { program: ./peer-5.5.5.ts, gatewayProgram: ../../../../scenarios/programs/broker.ts }
