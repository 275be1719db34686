/** A plain number is a reading as a deadband, but a share as a threshold. On a log, that must not pass unnoticed. */
import { afterAll, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { logOf, wave } from "../../support/reading-logs.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

it.each(["value", "temp (°C)"])(
  "asks what a threshold means for the column %s, and offers the deadband",
  async (value) => {
    temporary.write("log.csv", logOf(wave(60, 20), `timestamp,${value}`));
    const site = `nodes: { count: 1, placement: line }
radio: { kind: ieee802154, listening: always-on }
channel: { environment: ideal }
sensor: { kind: csv, file: log.csv, value: "${value}" }
`;
    const run = (lines, ...flags) => called("run", temporary.write("site.yaml", site + lines), ...flags);
    const digestOf = async (lines) => JSON.parse((await run(lines, "--json")).stdout).protocols.resonance.digest;
    const asked = await run("protocols: { resonance: { threshold: 0.3 } }");
    expect(asked.code).toBe(2);
    const [change, share] = asked.stderr.match(/(?<=^ {2})protocols: .*/gm);
    const compared = await digestOf("compare: { deadband: 0.3, only: [resonance] }");
    expect(await digestOf(change)).toBe(compared);
    expect(await digestOf(share)).not.toBe(compared);
  },
);

it("offers a threshold in the unit that only another row names", async () => {
  temporary.write("log.csv", logOf(wave(60, 20), "timestamp,value"));
  const site = "nodes: 2\ntopology: line\nsensor: { kind: csv, file: log.csv, value: value }\n";
  const validate = (text) => called("validate", temporary.write("site.yaml", text), "--json");
  const asked = await validate(`${site}protocols: { mqtt-sn: { delta: 1 Hz }, resonance: {} }`);
  expect([asked.code, (await validate(JSON.parse(asked.stdout).completed)).code]).toEqual([2, 0]);
});
