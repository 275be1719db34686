title: A guest, and a log that never reaches its alarm limit
nodes: { count: 2 }
topology: { kind: line }
sensor: { kind: csv, file: quiet.csv }
audience: { who: sink, tolerance: 0.3, alarm: { above: 8 } }
protocols:
  deadband: { delta: 0.3 }
  guest:
    {
      program: ../../../scenarios/programs/sensor.ts,
      gatewayProgram: ../../../scenarios/programs/broker.ts,
      env: { QOS: 1, KEEPALIVE_S: 60 },
    }
