/** WebAssembly firmware as a protocol. */
import { choice, describe, integer, quantity, type Values } from "../../../../../models/base/parameters.ts";
import { SettingError } from "../../../../../models/base/setting-error.ts";
import { guestProtocol, IDLE_NODE } from "../../../../../sim/guest/guest-protocol.ts";
import type { Protocol } from "../../../../../sim/host.ts";
import type { Workload } from "../../../../../sim/protocol/custom/workload-codec.ts";
import { ProtocolSettingError } from "../../../../../sim/protocol/framework/protocol-model.ts";
import type { WorldSpec } from "../../../../../sim/world-spec.ts";
import { type ConsoleLine, Core, type FirmwareState, ramBytesOf } from "./core.ts";
import { FirmwareNode } from "./firmware-node.ts";
import { compileFirmware } from "./image.ts";

const POLL_MS = 10;
export const FIRMWARE_PARAMETERS = describe({
  poll: quantity("time", {
    doc: "Time between passes of `loop()`, unless it calls `sleep_after_loop()`. An event starts a pass at once.",
    exclusiveMinimum: 0,
    default: `${POLL_MS} ms`,
    source: "own choice: each pass is an event, so polling as fast as hardware would take too long",
  }),
  budget: integer({
    doc: "Instructions that a node may execute at one instant; beyond them it crashes.",
    minimum: 1000,
    maximum: 2e9,
    default: 1e7,
    source: "own choice: about a second of a small microcontroller",
  }),
  instructionRate: quantity("frequency", {
    doc: "WebAssembly instructions per second, to estimate the processor's time and energy. Left out: computing is free.",
    minimum: 1000,
    optional: true,
  }),
  console: {
    type: "list",
    doc: "Lines typed into the nodes' consoles, which firmware reads with `serial_read()`.",
    of: {
      type: "group",
      doc: "One line.",
      members: {
        at: quantity("time", {
          doc: "Time since the start of the run. A node that is down gets the line at its next boot.",
          minimum: 0,
          isInstant: true,
        }),
        who: {
          type: "one-of",
          doc: "The nodes that get the line.",
          options: [
            choice(["all", "gateways", "nodes"], { doc: "`nodes` are all but the gateways." }),
            {
              type: "list",
              of: { type: "text", names: "node", doc: "A node's name." },
              doc: "These nodes.",
              minimumLength: 1,
            },
          ],
          default: "all",
          source: "own choice: all nodes run the same firmware",
        },
        text: { type: "text", doc: "The line, without its newline." },
      },
    },
    optional: true,
  },
});

export const FIRMWARE_FACTS = {
  "inbox-full": "a frame was dropped because the firmware had not read earlier ones",
  "unknown-message": "message_received() named a message that its origin had not passed to message_sent()",
};

/** Own choice: what one thread can hold on a laptop. */
const RAM_BYTES_MAX = 2 ** 32;

type FirmwareSettings = Values<typeof FIRMWARE_PARAMETERS> & {
  readonly env: Record<string, string>;
  readonly workload: Workload;
};
type TypedLine = NonNullable<FirmwareSettings["console"]>[number];
type FirmwareFile = { readonly file: string; readonly bytes: Uint8Array };

// Firmware has no streams, and sees every sample.
Object.setPrototypeOf(FirmwareNode.prototype, IDLE_NODE);

const GROUPS = {
  all: () => true,
  gateways: ({ isGateway }) => isGateway,
  nodes: ({ isGateway }) => !isGateway,
} satisfies Record<string, ConsoleLine["isFor"]>;

function toConsoleLine({ at, who, text }: TypedLine): ConsoleLine {
  const names = new Set(typeof who === "string" ? [] : who);
  const isFor: ConsoleLine["isFor"] = typeof who === "string" ? GROUPS[who] : ({ name }) => names.has(name);
  return { atUs: at, bytes: Buffer.from(`${text}\n`), isFor };
}

function checkRam({ file, bytes }: FirmwareFile, nodes: number): void {
  if (nodes * ramBytesOf(compileFirmware(bytes)()) <= RAM_BYTES_MAX) return;
  const found = `${nodes} nodes of ${file}, which need over 4 GiB together`;
  throw new SettingError({ path: "nodes", found, expected: "fewer nodes", hint: "or link it with less RAM" });
}

/**
 * Makes a protocol whose nodes run firmware that has passed `checkFirmware`.
 * @param gateway the gateways' firmware, if it differs
 * @throws {ProtocolSettingError} for a setting that would have no effect
 */
export function loadFirmware(
  node: FirmwareFile,
  gateway: FirmwareFile | undefined,
  settings: FirmwareSettings,
): Protocol {
  const files = gateway === undefined ? [node] : [node, gateway];
  const named = files.map(({ file }) => file).join(" or ");
  const imports = files.flatMap(({ bytes }) => compileFirmware(bytes).imports);
  const env = new Map(Object.entries(settings.env).map(([name, value]) => [name, Number(value)]));
  for (const [name, value] of env)
    if (Number.isNaN(value) || !files.some(({ bytes }) => Buffer.from(bytes).includes(name)))
      throw new ProtocolSettingError(`${named} cannot read this`, ["env", name], "give a number that setting() reads");
  if (settings.poll !== POLL_MS * 1000 && files.every(({ bytes }) => compileFirmware(bytes)().loop === undefined))
    throw new ProtocolSettingError(`${named} has no loop()`, ["poll"], "remove the setting");
  if (settings.console?.length && !imports.includes("serial_read"))
    throw new ProtocolSettingError(`${named} never calls serial_read()`, ["console"], "remove the setting");
  const usesPhy = imports.some((name) => name.startsWith("phy_"));
  const macCall = imports.find((name) => name.startsWith("radio_"));
  if (usesPhy && macCall !== undefined) {
    const cause = `${named} calls ${macCall}(), which needs the simulator's MAC, but a network that uses phy_ functions has none`;
    throw new ProtocolSettingError(cause, ["firmware"], "use either the radio_ or the phy_ functions");
  }
  const { poll: pollUs, budget, instructionRate: instructionRateHz } = settings;
  const lines = (settings.console ?? []).map(toConsoleLine).sort((a, b) => a.atUs - b.atUs);

  const startCore = ({ file, bytes }: FirmwareFile, nodes: number) => {
    const wasm = compileFirmware(bytes)(() => core.owner as FirmwareNode);
    const core: Core = new Core(wasm, { file, pollUs, budget, env, console: lines, instructionRateHz }, nodes);
    return core;
  };
  const indexFor = ({ isGateway }: { readonly isGateway: boolean }) => (isGateway ? files.length - 1 : 0);
  const countNodes = ({ nodes }: WorldSpec, index: number) => nodes.filter((node) => indexFor(node) === index).length;
  const checkWorld = (spec: WorldSpec) => {
    for (const [index, file] of files.entries()) checkRam(file, countNodes(spec, index));
  };
  return guestProtocol({ ...(usesPhy && { usesPhy }), workload: settings.workload, checkWorld }, () => {
    const cores: Core[] = [];
    const create = (host: FirmwareNode["host"], state?: FirmwareState) => {
      const index = indexFor(host);
      cores[index] ??= startCore(files[index], countNodes(host.deps.spec, index));
      if (state !== undefined) cores[index].lastOrdinals[host.address] ??= Number.POSITIVE_INFINITY;
      return new FirmwareNode(cores[index], host, state) as FirmwareNode & typeof IDLE_NODE;
    };
    return { create, restore: (host, state) => create(host, state as FirmwareState) };
  });
}
