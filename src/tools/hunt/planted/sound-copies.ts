/**
 * The test copies of our protocols before any bug is planted. They add `host.always` assertions, as an author would, for rules of
 * the specification that no general property covers. The copies must yield no finding.
 */
import type { SourceEdit } from "../../planted-bugs/patch-sources.ts";

export const BASELINE = "sim/protocol/baseline";

/** Edits of one file. In a replacement, `$&` stands for the replaced text. */
export function editsOf(file: string, ...edits: (readonly [text: string, replacement: string])[]): SourceEdit[] {
  return edits.map(([text, replacement]) => ({ file, text, replacement: replacement.replace("$&", () => text) }));
}

export const LOOP_DETECTION = "if (path.includes(nodeHash(this.#nodeId))) return;";

export const SOUND_EDITS: readonly SourceEdit[] = [
  editsOf(`${BASELINE}/mqtt/build-protocol.ts`, [
    "  get clientId(): string {",
    "always(name, condition) { this.#host.always(name, condition); } $&",
  ]),
  // The first rule is MQTT-3.1.2-23, with the broker's grace. A sound client gives up after at most three periods.
  editsOf(
    `${BASELINE}/mqtt/client.ts`,
    [
      "onData(bytes: Uint8Array): void {",
      `$& if (this.isConnected) this.#port.always("a packet is sent in every keep-alive period",
        this.#port.clockUs() - this.#lastSentUs <= 1.5 * this.#settings.keepAliveUs);`,
    ],
    [
      "publish(message: Message): boolean {",
      `$& if (this.isConnected && this.#outbox.awaitsAck) this.#port.always("a silent broker is noticed",
        this.#port.clockUs() - this.#lastHeardUs <= 4 * this.#settings.keepAliveUs);`,
    ],
  ),
  editsOf(
    "sim/protocol/gossip/plumtree.ts",
    ["start(): void {", "$& this.bootUs = this.host.clockUs();"],
    ["announcers: [from] }", "announcers: [from], sinceUs: this.host.clockUs() }"],
    ["graftRetry, announcers }", "graftRetry, announcers, sinceUs: nowUs }"],
    [
      "originate(frame: Uint8Array, timestampMs: number): void {",
      `$& const oldestUs = this.host.clockUs() - 2 * Math.max(this.#settings.graftAfter, this.#settings.graftRetry);
        this.host.always("announced messages are requested",
          this.#missing.every(({ sinceUs }) => Math.max(sinceUs, this.bootUs) >= oldestUs));`,
    ],
  ),
  editsOf("sim/protocol/gossip/duplicate-filter.ts", [
    "this.add(message.identity);",
    `$& this.host.always("the ID cache is bounded", (this.largeSet?.size ?? this.length) <= this.shared.seenCache);`,
  ]),
  // Repeaters cannot check the end-to-end code, so a `corrupted` node stands for the repeater that alters payloads.
  editsOf("src/addons/lora-mesh/protocol/meshcore/meshcore.ts", ["hasIntegrityCode: true,", ""]),
  // Our model has the firmware's default, `loop.detect off`. The copy has `strict`; four passes are a loop even to `minimal`.
  editsOf("src/addons/lora-mesh/protocol/meshcore/meshcore-node.ts", [
    "if (path.length >= hopsMax)",
    `${LOOP_DETECTION}
      this.#host.always("floods do not circle", path.filter((hash) => hash === nodeHash(this.#nodeId)).length < 4); $&`,
  ]),
].flat();
