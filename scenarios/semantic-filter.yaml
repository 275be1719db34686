title: Which messages does the semantic filter send?
description: >
  A pump station writes twelve messages: paraphrases, two readings, an alarm and its all-clear. MQTT publishes them all. Resonance runs
  its published filter: all-MiniLM-L6-v2 turns each text into 384 floats, which are sent if they are more than 0.35 from the last ones
  sent. The messages are model-written and model-labelled, and were fixed before any distance was measured.
seed: semantic-filter
duration: 1 h
nodes: { count: 1, board: raspberry-pi-4, bootSpread: 0 s, clockDrift: 0 ppm, samplingPhase: aligned } # the log plays from its first line
topology: { kind: line } # a plain link, since 384 floats exceed a sensor radio's packet
sensor: { kind: text, file: data/pump-messages.csv, event: event }
encoder: minilm # the first run downloads 91 MB; letter-grams needs no model, and compares spelling
audience: sink
protocols:
  mqtt:
  resonance: { threshold: 0.35, vector: float32 }
