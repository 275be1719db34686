// Publishes each sample with MQTT.js. Only the import of resonance-sim/node is particular to the simulator.
import mqtt from "mqtt";
import { name, onSample, published } from "resonance-sim/node";

const qos = Number(process.env.QOS ?? 0) as 0 | 1 | 2;
const client = mqtt.connect(process.env.BROKER ?? "mqtt://localhost:1883", {
  clientId: name,
  keepalive: Number(process.env.KEEPALIVE_S ?? 60),
  reconnectPeriod: Number(process.env.RECONNECT_MS ?? 1000),
});
client.on("connect", () => console.log("connected"));
client.on("error", (error) => console.error(error.message));

onSample((sample) => {
  published(sample);
  // The same JSON as the built-in MQTT sends, so that the bytes on the air compare.
  const value = Number(sample.value.toPrecision(7));
  const message = { sensor_id: name, timestamp: sample.timestampMs, value, unit: "Hz" };
  client.publish(`sensors/${name}`, JSON.stringify(message), { qos });
});
