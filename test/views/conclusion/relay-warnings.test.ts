// At the edge of range, only some seeds need a battery relay.
import { afterAll, expect, it } from "vitest";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

async function warningAt(spacingM) {
  const text = `title: Two sensors
duration: 1 h
warmup: 10 min
nodes: { count: 2, placement: { kind: line, spacing: ${spacingM} m, gateway: end } }
radio: { kind: ieee802154, listening: lpl, leaves: sleepy-leaf }
channel: { pathLoss: { exponent: 6, shadowing: 1 dB } }
battery: cr2032
sensor: { kind: vibration, every: 5 min }
protocols: [send-all]
repeat: { seeds: 8 }
`;
  const file = temporary.write(`${spacingM}.yaml`, text);
  const { stdout } = await called("sweep", file, "--out", `${file}.out`, "--json");
  return JSON.parse(stdout).diagnostics;
}

it("a sweep states both lifetimes where only some seeds need a battery relay", async () => {
  const { relayed, seeds, withDays, withoutDays } = valuesOf(await warningAt(5.3), "relays-in-some-seeds");
  expect([relayed > 0, relayed < seeds, seeds]).toEqual([true, true, 8]);
  expect(withoutDays).toBeGreaterThan(5 * withDays);
});

it.each([3, 6.5])("it does not where all seeds agree, at %f m", async (spacingM) => {
  expect(valuesOf(await warningAt(spacingM), "relays-in-some-seeds")).toBeUndefined();
});
