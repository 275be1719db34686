// The paper's settings obey the rule of `tune`: a receiver wakes at least once within the latency limit.
import { expect, it } from "vitest";
import "../../src/platform/node/load-scenario.ts";
import { sampleCells } from "../../src/loader/sweep/cells.ts";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { splitByNetwork } from "../../src/scenario/network-overrides.ts";
import { ASSUMPTION_STUDIES } from "../../src/tools/findings/definitions/assumptions.ts";
import { USUAL_LIMIT_S } from "../../src/tools/findings/latency-curve.ts";
import { projectFiles, read } from "../../src/tools/project.ts";

const SLOT_S = 0.01;
const sites = projectFiles().filter((path) => path.startsWith("src/tools/findings/scenarios/sites/"));
const limited = sites.filter((file) => read(file).includes(`p90 latency <= ${USUAL_LIMIT_S} s`));

function longestWaitS({ file, set = [] }) {
  const sweep = loadSweep(read(file), { file, set });
  const networks = [...sampleCells(sweep.axes, sweep.except)].flatMap(({ parameters }) =>
    splitByNetwork(sweep.scenario(parameters).scenario),
  );
  const waitS = ({ interval = 0, schedule }) => (schedule ? schedule.unicastSlotframe * SLOT_S : interval / 1e6);
  return Math.max(...networks.map(({ settings }) => waitS(settings.radio.listening)));
}

it.each([...limited.map((file) => ({ file })), ...Object.values(ASSUMPTION_STUDIES)])(
  "no check interval or slotframe of $file exceeds the latency limit",
  (study) => {
    expect(longestWaitS(study)).toBeLessThanOrEqual(USUAL_LIMIT_S);
  },
);

it("the check finds a slotframe that exceeds the limit", () => {
  const file = limited.find((path) => path.endsWith("/deep.yaml"));
  const set = ["protocols.mqtt-sn-tsch.radio.listening.schedule.unicastSlotframe=439"];
  expect(longestWaitS({ file, set })).toBeCloseTo(4.39);
});
