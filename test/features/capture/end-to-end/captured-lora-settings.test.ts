import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Host, Protocol } from "../../../../sim/host.ts";
import { AT_ONCE } from "../../../../sim/phy.ts";
import { DEFAULT_HANDLERS } from "../../../../sim/protocol/custom/define-protocol.ts";
import { World } from "../../../../sim/world.ts";
import { CaptureWriter } from "../../../../src/features/capture/capture-writer.ts";
import { observing } from "../../../../src/run/phases/observers.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { loraWorld } from "../../../support/lora-worlds.ts";
import { HAS_TSHARK, readFields } from "../../../support/tshark.ts";

const FRAMES = [
  [{ frequencyKhz: 868_100, bandwidthHz: 125_000, spreadingFactor: 7, syncWord: 0x12 }, Buffer.alloc(1, 0x41)],
  [{ frequencyKhz: 869_525, bandwidthHz: 250_000, spreadingFactor: 11, syncWord: 0x2b }, Buffer.alloc(255, 0x60)],
] as const;

it.skipIf(!HAS_TSHARK)("tshark reads the own settings and unchanged bytes of each bare LoRa frame", () => {
  const create = (host: Host) => {
    const waiting = host.isGateway ? [...FRAMES] : [];
    const sendNext = () => {
      const [config, bytes] = waiting.shift() ?? [];
      if (config && host.phy!.configure(config)) host.phy!.transmit(bytes!, AT_ONCE);
    };
    return { ...DEFAULT_HANDLERS, start: sendNext, onTxEnd: sendNext };
  };
  const protocol: Protocol = { usesPhy: true, sampleWork: { operations: 0, bytes: 0 }, create, restore: create };
  const spec = loraWorld(2, () => 20, {
    modulation: { spreadingFactor: 9, bandwidthHz: 125_000, codingRate: 5, preambleSymbols: 8 },
  });
  const temporary = temporaryFolder();
  onTestFinished(() => temporary.remove());
  const file = join(temporary.folder, "capture.pcapng");
  const observe = observing((context) => new CaptureWriter(file, context, {}, false));
  const observation = observe(spec, { name: "p", kind: "p", protocol });
  observation.world = new World(spec, protocol, [observation]);
  observation.world.run();
  observation.end();
  const fields = ["channel.frequency", "channel.bandwidth", "channel.sf", "syncword"].map((one) => `loratap.${one}`);
  expect(readFields(file, [...fields, "data.data", "_ws.malformed"]).map(Object.values)).toEqual([
    ["868100000", "1", "7", "0x12", "41", ""],
    ["869525000", "2", "11", "0x2b", "60".repeat(255), ""],
  ]);
});
