// A sensor that publishes changes and follows the readings of all others, with any version of MQTT.js.
import { always, name, onSample, published, sometimes } from "resonance-sim/node";

const KEEPALIVE_S = 60;
/** MQTT 3.1.1, clause 3.1.2.10: the broker disconnects a client that sends nothing for 1.5 keep-alives. */
const SILENCE_MAX_MS = 1500 * KEEPALIVE_S;
const KEEPS_ALIVE = "a connected client sends a packet within 1.5 keep-alives";
const ONLY_LISTENS = "a client pings while it receives messages";

export function runPeer(mqtt) {
  const client = mqtt.connect("mqtt://localhost", { clientId: name, keepalive: KEEPALIVE_S });
  client.on("error", (error) => console.error(error.message));
  client.subscribe("sensors/+");

  let last: number | undefined;
  onSample((sample) => {
    if (sample.value === last) return;
    last = sample.value;
    published(sample);
    client.publish(`sensors/${name}`, JSON.stringify({ sensor_id: name, timestamp: sample.timestampMs, value: last }));
  });

  let silence: NodeJS.Timeout | undefined;
  let [sentMs, receivedMs] = [0, 0];
  client.on("message", () => {
    receivedMs = performance.now();
  });
  client.on("packetsend", ({ cmd }) => {
    always(KEEPS_ALIVE, true);
    // Without this, a hunt that finds nothing might never have reached the situation.
    sometimes(ONLY_LISTENS, cmd === "pingreq" && receivedMs > sentMs + 500 * KEEPALIVE_S);
    sentMs = performance.now();
    silence?.refresh();
  });
  client.on("connect", () => {
    clearTimeout(silence);
    silence = setTimeout(() => always(KEEPS_ALIVE, false), SILENCE_MAX_MS);
  });
  client.on("close", () => clearTimeout(silence));
}
