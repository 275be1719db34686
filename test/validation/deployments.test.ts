import { expect, it } from "vitest";
import { deployments, deploymentsWith } from "./models/deployments.ts";

// The other rows take several seconds, and are left to `npm run validation`.
const quick = deployments.rows.filter(({ source }) => source.includes("mercator"));
const skipNote = quick.length > 0 ? "" : "(skipped: RESONANCE_DEPLOYMENTS names no folder with iotlab-grenoble/)";

it.skipIf(quick.length === 0)(
  `Grenoble's held-out nodes are predicted within the targets ${skipNote}`,
  { timeout: 120_000 },
  () => {
    for (const { published, within, ours } of quick)
      expect(Math.abs(ours() - Number(published))).toBeLessThanOrEqual(within);
  },
);

it("rows without their data are skipped with a message", () => {
  expect(deploymentsWith(() => false)).toMatchObject({ rows: [], skipped: expect.any(String) });
  const [all, most] = [deploymentsWith(() => true), deploymentsWith((file) => !file.endsWith("3.csv"))];
  expect(all.skipped).toBeUndefined();
  expect([most.rows.length, most.skipped]).toEqual([all.rows.length - 1, expect.stringContaining("3.csv")]);
});
