/** The protocol kinds `program` and `firmware`, which run the code that their settings name. */

import { basename } from "node:path";
import { flag, type GuestKind, real, setting } from "../../../../models/base/parameters.ts";
import {
  CODEC_COUNTERS,
  CODEC_PARAMETERS,
  resolveWorkload,
  workloadNotes,
} from "../../../../sim/protocol/custom/workload-codec.ts";
import { defineProtocol, ProtocolSettingError } from "../../../../sim/protocol/framework/protocol-model.ts";
import { USER_CODE_PROFILE } from "../../../../sim/protocol/framework/protocol-profile.ts";
import type { CustomKindEntry } from "../../../scenario/custom-kinds.ts";
import { FIRMWARE_FACTS, FIRMWARE_PARAMETERS, loadFirmware } from "./firmware/load-firmware.ts";
import { firmwareOf, programOf } from "./guest-code.ts";
import { loadProgram } from "./program/load-program.ts";

const doc = "The value of a variable.";
const env = setting({
  type: "by-node",
  keys: "variable",
  doc: "Variables for all nodes: process.env of a program, setting() of firmware.",
  of: { type: "one-of", doc, options: [{ type: "text", doc }, real({ doc }), flag({ doc })] },
  optional: true,
});

const asTexts = (variables: object = {}): Record<string, string> =>
  Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, String(value)]));

const common = {
  source: "the user's code",
  needsNoSensor: true,
  carriesTraffic: true,
  carriesTexts: true,
  carriesWindows: true,
  heartbeats: () => [],
} as const;

const FREE_CODE_NOTE = "Its code takes no simulated time or energy to compute, and decides alone when to report.";

const program = defineProtocol({
  ...common,
  summary: "Runs an unmodified Node.js program on each node.",
  profile: { ...USER_CODE_PROFILE, transport: "sockets" },
  route: () => "ip",
  parameters: {
    program: { type: "file", guest: "program", doc: "The nodes' program, in TypeScript or JavaScript." },
    gatewayProgram: { type: "file", guest: "program", doc: "The gateways' program, if it differs.", optional: true },
    env,
    ...CODEC_PARAMETERS,
  },
  facts: CODEC_COUNTERS,
  notes: (settings, context) => [FREE_CODE_NOTE, ...workloadNotes(settings, context)],
  build(settings, context) {
    const { text, gateways, forgetsConnections } = context;
    if (forgetsConnections === true) {
      const cause = "Nodes in deep sleep lose their memory and connections, so a program cannot keep running.";
      throw new ProtocolSettingError(cause, ["program"], "write radio.sleep: light");
    }
    if (settings.gatewayProgram !== undefined && gateways === 0)
      throw new ProtocolSettingError("no gateway would run it", ["gatewayProgram"], "set nodes.gateways: 1");
    const gateway = settings.gatewayProgram === undefined ? undefined : programOf(text!(settings.gatewayProgram));
    const workload = resolveWorkload(settings, context);
    return loadProgram({ node: programOf(text!(settings.program)), gateway }, { env: asTexts(settings.env), workload });
  },
});

const firmware = defineProtocol({
  ...common,
  summary: "Runs WebAssembly firmware on each node.",
  profile: USER_CODE_PROFILE,
  // Only its file tells whether it has a MAC of its own, and the loader has not read that.
  route: () => undefined,
  parameters: {
    firmware: { type: "file", guest: "firmware", doc: "The nodes' firmware." },
    gatewayFirmware: { type: "file", guest: "firmware", doc: "The gateways' firmware, if it differs.", optional: true },
    ...FIRMWARE_PARAMETERS,
    env,
    ...CODEC_PARAMETERS,
  },
  facts: { ...FIRMWARE_FACTS, ...CODEC_COUNTERS },
  notes: ({ instructionRate, of }, context) => [
    instructionRate === undefined
      ? FREE_CODE_NOTE
      : `Its processor time and energy are an estimate: ${instructionRate / 1e6} million WebAssembly instructions per second, plus the time in wait(). They do not delay its code.`,
    ...workloadNotes({ of }, context),
  ],
  build(settings, context) {
    const { text, gateways } = context;
    if (settings.gatewayFirmware !== undefined && gateways === 0)
      throw new ProtocolSettingError("no gateway would run it", ["gatewayFirmware"], "set nodes.gateways: 1");
    const read = (path: string) => ({ file: basename(path), bytes: firmwareOf(text!(path)) });
    const gateway = settings.gatewayFirmware === undefined ? undefined : read(settings.gatewayFirmware);
    const workload = resolveWorkload(settings, context);
    return loadFirmware(read(settings.firmware), gateway, { ...settings, env: asTexts(settings.env), workload });
  },
});

/** Registered when a scenario first uses them, like the kinds of users' modules. */
export const GUEST_KINDS: { readonly [kind in GuestKind]: CustomKindEntry } = {
  program: { name: "program", model: { ...program, ownKind: "protocol" }, isGuest: true },
  firmware: { name: "firmware", model: { ...firmware, ownKind: "protocol" }, isGuest: true },
};
