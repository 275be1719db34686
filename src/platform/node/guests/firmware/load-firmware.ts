/** WebAssembly firmware as a protocol. */
import { describe, integer, quantity } from "../../../../../models/base/parameters.ts";
import { guestProtocol, IDLE_NODE } from "../../../../../sim/guest/guest-protocol.ts";
import type { Protocol } from "../../../../../sim/host.ts";
import { ProtocolSettingError } from "../../../../../sim/protocol/mesh/protocol-model.ts";
import { InputError } from "../../../../run/input-error.ts";
import { Core, type CoreSettings, type FirmwareState } from "./core.ts";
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
});

export const FIRMWARE_FACTS = { "inbox-full": "a frame was dropped because the firmware had not read earlier ones" };

/** Own choice: what one thread can hold on a laptop. */
const RAM_BYTES_MAX = 2 ** 32;

type FirmwareSettings = Omit<CoreSettings, "env"> & { readonly env?: Record<string, string> };

// Firmware has no streams or computations, and sees every sample.
Object.setPrototypeOf(FirmwareNode.prototype, IDLE_NODE);

/**
 * Makes a protocol whose nodes, gateways included, run firmware that has passed `checkFirmware`.
 * @throws {ProtocolSettingError} for a setting that would have no effect
 */
export function loadFirmware(bytes: Uint8Array, settings: FirmwareSettings): Protocol {
  const [{ file }, image] = [settings, compileFirmware(bytes)];
  const env = new Map(Object.entries(settings.env ?? {}).map(([name, value]) => [name, Number(value)]));
  for (const [name, value] of env)
    if (Number.isNaN(value) || !Buffer.from(bytes).includes(name))
      throw new ProtocolSettingError(`${file} cannot read this`, ["env", name], "give a number that setting() reads");
  if (settings.pollUs !== POLL_MS * 1000 && image().loop === undefined)
    throw new ProtocolSettingError(`${file} has no loop()`, ["poll"], "remove the setting");
  return guestProtocol({}, () => {
    const wasm = image(() => core.owner as FirmwareNode);
    const core: Core = new Core(wasm, { ...settings, env });
    const create = (host: FirmwareNode["host"], state?: FirmwareState) => {
      if (host.nodeCount * core.atReset.ram.length > RAM_BYTES_MAX)
        throw new InputError(`The nodes of ${file} need over 4 GiB together. Use fewer, or link it with less RAM.`);
      if (state !== undefined) core.lastOrdinals[host.address] ??= Number.POSITIVE_INFINITY;
      return new FirmwareNode(core, host, state) as FirmwareNode & typeof IDLE_NODE;
    };
    return { create, restore: (host, state) => create(host, state as FirmwareState) };
  });
}
