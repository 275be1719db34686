// An Aedes broker, and the application that receives the readings.
import { createServer } from "node:net";
import { Aedes } from "aedes";
import { deliver } from "resonance-sim/node";

/** Each sensor's last timestamp: QoS 1 repeats messages, in order, after a lost connection. */
const newestMs = new Map<string, number>();

function receive(payload: string): void {
  const { sensor_id, timestamp, value } = JSON.parse(payload);
  if (timestamp <= (newestMs.get(sensor_id) ?? 0)) return;
  deliver(sensor_id, timestamp, value);
  newestMs.set(sensor_id, timestamp);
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
