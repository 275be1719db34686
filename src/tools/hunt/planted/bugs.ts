/** Bugs from the history of other projects, rewritten for the test copies of our protocols. */
import type { SourceEdit } from "../../planted-bugs/patch-sources.ts";
import { BASELINE, editsOf, LOOP_DETECTION, SOUND_EDITS } from "./sound-copies.ts";

export interface HistoricalBug {
  readonly title: string;
  /** The report or the fix, on GitHub. */
  readonly source: string;
  readonly edits: readonly SourceEdit[];
  /** Set if hunt does not find it, or does not shrink it enough, within the limit of runs. */
  readonly missesTargets?: true;
}

const RPL = "sim/net/rpl/rpl.ts";

export const BUGS: { readonly [name: string]: HistoricalBug } = {
  "graft-timer": {
    title: "Plumtree: a message's graft timer is set only once",
    source: "n0-computer/iroh-gossip b65cdce",
    edits: editsOf(
      "sim/protocol/gossip/plumtree.ts",
      ["readonly deliversLocally = true;", "$& scheduled = new Set();"],
      [
        "const known = this.#missing[index];",
        `$& const id = message.nodeId + message.timestampMs;
          const neverUs = this.scheduled.has(id) ? 1e12 : 0;
          this.scheduled.add(id);`,
      ],
      ["dueUs: this.host.clockUs() + this.#settings.graftAfter", "$& + neverUs"],
    ),
  },
  "ids-kept": {
    title: "Plumtree: message IDs are never evicted",
    source: "n0-computer/iroh-gossip c1ad5da",
    edits: editsOf("sim/protocol/gossip/seen-cache.ts", ["identities.release(this.takeOldest());", ";"]),
  },
  "busy-sender": {
    title: "MQTT: sending postpones the keep-alive check",
    source: "mqttjs/MQTT.js#1861",
    edits: editsOf(`${BASELINE}/mqtt/client.ts`, ["if (isDead || (", "if (("]),
  },
  "quiet-subscriber": {
    title: "MQTT: receiving postpones the ping",
    source: "mqttjs/MQTT.js e4d4663",
    missesTargets: true,
    edits: editsOf(`${BASELINE}/mqtt/client.ts`, [
      "this.#handlePublish(packet);",
      "$& this.#port.startTimer(CLIENT_TIMERS.keepAlive, this.#settings.keepAliveUs);",
    ]),
  },
  "qos-2": {
    title: "MQTT: a PUBREL repeated after a reconnect gets no PUBCOMP",
    source: "vernemq/vernemq#496",
    missesTargets: true,
    edits: editsOf(`${BASELINE}/mqtt/broker.ts`, [
      "session.received.delete(packet.messageId);",
      "if (!session.received.delete(packet.messageId)) return true;",
    ]),
  },
  "root-reboot": {
    title: "RPL: no downward routes after the root reboots",
    source: "contiki-ng/contiki-ng#128",
    edits: [
      ...editsOf(
        RPL,
        ["transport!: RplTransport;", "$& forgotten = new Set();"],
        [
          "this.states[node] = undefined;",
          "$& if (this.parts.isGateway(node)) this.forgotten = new Set(this.states.keys());",
        ],
        [
          "if (message[0] === RPL_CODE.advertisement &&",
          "if (message[0] === RPL_CODE.advertisement) this.forgotten.delete(from); $&",
        ],
      ),
      ...editsOf("sim/net/ip-network.ts", [
        "const hop = destination === undefined",
        "if (routes.gatewayOf(node) === node && this.parts.rpl?.forgotten.has(destination)) return; $&",
      ]),
    ],
  },
  "infinite-rank": {
    title: "RPL: any neighbour's infinite rank resets Trickle",
    source: "contiki-ng/contiki-ng 36dd282",
    missesTargets: true,
    edits: editsOf(RPL, [
      "if (message[0] !== RPL_CODE.information || isGateway(node)) return;",
      `if (message[0] === RPL_CODE.information && readDioRank(message) === INFINITE_RANK
        && state.rank !== INFINITE_RANK && this.trickle.isRunning(node)) this.trickle.reset(node); $&`,
    ]),
  },
  "stopped-trickle": {
    title: "Trickle: an inconsistency restarts a stopped timer",
    source: "contiki-ng/contiki-ng 6b1598e",
    missesTargets: true,
    edits: editsOf(RPL, ["INFINITE_RANK : this.trickle.isRunning(node)", "INFINITE_RANK : true"]),
  },
  "repeat-delivered": {
    title: "Meshtastic: a retransmission reaches the application again",
    source: "meshtastic/firmware 40bc04b",
    edits: editsOf("src/addons/lora-mesh/protocol/meshtastic/router.ts", [
      "if (hopStart > 0 && hopStart === hopLimit) {",
      "$& this.#onNewPacket(packet);",
    ]),
  },
  "altered-payload": {
    title: "MeshCore: an altered payload circles",
    source: "meshcore-dev/MeshCore, `loop.detect`",
    edits: editsOf("src/addons/lora-mesh/protocol/meshcore/meshcore-node.ts", [LOOP_DETECTION, ""]),
  },
  "uptime-wrap": {
    title: "Reports stop when the uptime wraps",
    source: "icssw-org/MeshCom-Firmware#1111",
    // The report gives the symptom. Here the deadline is wider than the counter that it is compared with.
    edits: editsOf(
      `${BASELINE}/periodic-timer.ts`,
      ["#arm(): void {", "$& this.dueMs = this.#host.uptimeMs() + Math.floor(this.#remainingUs() / 1000) - 1;"],
      ["isDue(): boolean {", "$& if (this.#host.uptimeMs() < this.dueMs) return false;"],
    ),
  },
  "never-sleeps": {
    title: "A leaf keeps its receiver on after a parent search",
    source: "own example",
    edits: editsOf("sim/radio/ieee802154/polling.ts", [
      "private onFrameWaitTimeout(leaf: number): void {",
      "$& if (this.search.isSearching(leaf)) return;",
    ]),
  },
};

/** The edits that plant these bugs in the test copies. Without names, the copies are correct. */
export function editsFor(names: readonly string[]): SourceEdit[] {
  return [...SOUND_EDITS, ...names.flatMap((name) => BUGS[name].edits)];
}
