import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { World } from "../../../../sim/world.ts";
import { CaptureWriter } from "../../../../src/features/capture/capture-writer.ts";
import { observing } from "../../../../src/run/phases/observers.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { CHANNELS, frameOn, hoppingSender } from "../../../support/hopping-sender.ts";
import { runText } from "../../../support/scenarios.ts";
import { HAS_TSHARK, readFields } from "../../../support/tshark.ts";

/** The `observe` option that writes a capture, and a reader of its packets. */
function capturing(selection = {}) {
  const temporary = temporaryFolder();
  onTestFinished(() => temporary.remove());
  const file = join(temporary.folder, "capture.pcapng");
  const observe = observing((context) => new CaptureWriter(file, context, selection, false));
  const read = (...fields: string[]) => readFields(file, fields).map((packet) => Object.values(packet));
  return { observe, read };
}

describe.skipIf(!HAS_TSHARK)("tshark reads the channel", () => {
  it("and the unchanged bytes of a bare radio's frames, sent and received", () => {
    const { observe, read } = capturing({ nodes: ["node-1", "gateway"] });
    const { spec, protocol, heardDbm } = hoppingSender(["channel.selectiveFading={}"]);
    const observation = observe(spec, { name: "p", kind: "p", protocol });
    observation.world = new World(spec, protocol, [observation]);
    observation.world.run();
    observation.end();
    const fields = ["wpan-tap.ch_num", "wpan.seq_no", "wpan.dst_pan", "data.data", "wpan.fcs_ok", "_ws.malformed"];
    const packets = read("wpan-tap.rss", ...fields).map(([rssi, ...rest]) => [rssi && Math.round(+rssi), ...rest]);
    const payload = Buffer.from(frameOn(11).subarray(9)).toString("hex");
    const expected = (channel: number) => [`${channel}`, `${channel}`, "0xabcd", payload, "1", ""];
    expect(packets).toEqual(CHANNELS.flatMap((one) => ["", heardDbm.get(one)].map((rssi) => [rssi, ...expected(one)])));
  });

  it("of the built-in MAC, if the scenario sets it", () => {
    const { observe, read } = capturing();
    const text = `title: Channel 15
duration: 20 s
nodes: { count: 1, placement: { kind: line, spacing: 5 m } }
channel: { environment: office }
radio: { kind: ieee802154, listening: always-on, channel: 15 }
sensor: { kind: vibration, every: 5 s }
protocols: { p: mqtt }`;
    runText(text, [], { observe });
    const packets = read("wpan-tap.ch_num", "wpan.fcs_ok", "_ws.malformed");
    expect(new Set(packets.map(String))).toEqual(new Set(["15,1,"]));
  });
});
