/** `host.phy` of user-defined protocols, with argument checks. What the radio cannot do is no error: the call returns false. */

import type { Host } from "../../host.ts";
import type { Phy } from "../../phy.ts";
import { requireArgument } from "./require-argument.ts";

const CONFIG_NUMBERS = "frequencyKhz powerDbm spreadingFactor codingRate syncWord bandwidthHz preambleSymbols".split(
  " ",
);
const FILTER_BYTES: { readonly [field: string]: number } = { pan: 2, shortAddress: 2, longAddress: 8 };
const TIME = "a time in µs since boot, as from micros()";

const isTime = (timeUs: number) => typeof timeUs === "number" && timeUs >= 0;

/** Stands in for the transceiver of a protocol that has not asked for one. */
const NO_PHY = new Proxy({} as Phy, {
  get(_, name) {
    if (typeof name === "symbol") return undefined;
    throw new Error("host.phy needs a simulated radio and the trait usesPhy. Add traits: () => ({ usesPhy: true })");
  },
});

/** Replaces the host's calls that need the built-in MAC with errors. */
export function refusedMacCalls({ timing }: Partial<Host>): Partial<Host> {
  const refused = (call: string) => (): never => {
    throw new Error(`host.${call}() needs the built-in MAC, which the trait usesPhy removes. Use host.phy`);
  };
  const calls = ["send", "broadcast", "sendDatagram", "openStream", "restRadio", "expectAnswer", "isChannelBusy"];
  return {
    ...Object.fromEntries([...calls, "airtimeUs", "channelUtilisation"].map((call) => [call, refused(call)])),
    timing: {
      checkIntervalUs: undefined,
      keepRhythm: (...rhythm) => timing?.keepRhythm(...rhythm),
      broadcastTimed: refused("timing.broadcastTimed"),
      stayAwake: refused("timing.stayAwake"),
    },
  };
}

/** @param checkAction counts a call that can cause an event at the same instant */
export function checkedPhy(phy: Phy | undefined, checkAction: (call: string) => void): Phy {
  if (phy === undefined) return NO_PHY;
  return {
    radio: phy.radio,
    maxFrameBytes: phy.maxFrameBytes,
    turnaroundUs: phy.turnaroundUs,
    micros: () => phy.micros(),
    status: () => phy.status(),
    configure(config) {
      requireArgument(typeof config === "object" && config !== null, "phy.configure", "an object of settings", config);
      for (const [name, value] of Object.entries(config)) {
        const isFlag = name === "isIqInverted";
        if (!isFlag && !CONFIG_NUMBERS.includes(name))
          throw new Error(
            `host.phy.configure() has no setting ${name}; use ${CONFIG_NUMBERS.join(", ")}, isIqInverted`,
          );
        const isValid = value === undefined || (isFlag ? typeof value === "boolean" : Number.isFinite(value));
        requireArgument(isValid, "phy.configure", `${isFlag ? "true or false" : "a number"} as ${name}`, value);
      }
      return phy.configure(config);
    },
    listen(fromUs, untilUs) {
      requireArgument(isTime(fromUs), "phy.listen", `AT_ONCE, NEVER or ${TIME}`, fromUs);
      requireArgument(isTime(untilUs) && untilUs >= fromUs, "phy.listen", `NEVER or an end from ${fromUs} on`, untilUs);
      return phy.listen(fromUs, untilUs);
    },
    transmit(frame, atUs) {
      requireArgument(frame instanceof Uint8Array, "phy.transmit", "a frame in a Uint8Array", frame);
      const { length } = frame;
      requireArgument(
        length > 0 && length <= phy.maxFrameBytes,
        "phy.transmit",
        `1 to ${phy.maxFrameBytes} bytes`,
        length,
      );
      requireArgument(isTime(atUs) && Number.isFinite(atUs), "phy.transmit", `AT_ONCE or ${TIME}`, atUs);
      checkAction("phy.transmit");
      return phy.transmit(new Uint8Array(frame), atUs);
    },
    sense(forUs) {
      requireArgument(isTime(forUs) && Number.isFinite(forUs), "phy.sense", "a duration in µs, 0 or more", forUs);
      checkAction("phy.sense");
      return phy.sense(forUs);
    },
    airtimeUs(frameBytes) {
      requireArgument(
        Number.isInteger(frameBytes) && frameBytes >= 0,
        "phy.airtimeUs",
        "a length in bytes",
        frameBytes,
      );
      return phy.airtimeUs(frameBytes);
    },
    filter(filter) {
      const expected = "{ pan, shortAddress, longAddress }, as Uint8Arrays of 2, 2 and 8 bytes";
      requireArgument(typeof filter === "object" && filter !== null, "phy.filter", expected, filter);
      for (const [name, bytes] of Object.entries(filter)) {
        const isValid = bytes === undefined || (bytes instanceof Uint8Array && bytes.length === FILTER_BYTES[name]);
        if (!isValid) throw new Error(`host.phy.filter() takes ${expected}, not this ${name}`);
      }
      return phy.filter(filter);
    },
  };
}
