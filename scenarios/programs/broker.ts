// An Aedes broker, and the application that receives the readings.
import { createServer } from "node:net";
import { Aedes } from "aedes";
import { deliver } from "resonance-sim/node";

/** Each sensor's latest timestamps: QoS 1 repeats unacknowledged messages after a lost connection. */
const seen = new Map<string, number[]>();
const SEEN_MAX = 100;

function receive(payload: string): void {
  const { sensor_id, timestamp, value } = JSON.parse(payload);
  const timestamps = seen.get(sensor_id) ?? [];
  if (timestamps.includes(timestamp)) return;
  deliver(sensor_id, timestamp, value);
  if (timestamps.push(timestamp) > SEEN_MAX) timestamps.shift();
  seen.set(sensor_id, timestamps);
}

const broker = await Aedes.createBroker();
broker.on("clientError", (client, error) => console.error(`${client.id}: ${error.message}`));
broker.subscribe(
  "sensors/+",
  ({ topic, payload }, done) => {
    try {
      receive(payload.toString());
    } catch (error) {
      console.error(`${topic}: ${error}`);
    }
    done();
  },
  () => createServer(broker.handle).listen(Number(process.env.PORT ?? 1883)),
);
