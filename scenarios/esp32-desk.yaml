title: How long does an ESP32 on a desk last that sends a temperature every five minutes?
description: >
  An ESP32 with a DS18B20, a regulator and an 18650 cell, in deep sleep between readings. It stays awake while the
  sensor measures. With MQTT or CoAP it joins the Wi-Fi network each time; with ESP-NOW it sends directly to a gateway.
  `change` wakes as often, but sends only changes.
seed: desk
duration: 2 d
nodes: { count: 1, board: esp32, draws: [ds18b20, mcp1700, { sample: 47 mA, for: 750 ms }], placement: { kind: line, spacing: 5 m } }
radio: { kind: wifi, link: esp-now, sleep: deep }
channel: { environment: office }
battery: { kind: li-ion-18650, cutOff: 3.4 V }
sensor: { kind: episodes, every: 5 min, baseline: 21 °C, noise: 0.1 °C, episode: { every: 12 h, lasts: 1 h, magnitude: [5 °C, 10 °C] } }
audience: { who: sink, alarm: { outside: [17 °C, 25 °C] }, grace: 10 min }
protocols:
  mqtt:
  coap:
  esp-now: { kind: send-all }
  change: { kind: deadband, delta: 0.5 °C }
repeat: { seeds: 12 }
