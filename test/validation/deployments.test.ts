/**
 * Comparisons with measurements from real deployments, whose data files are optional. A row has a `published` value, our prediction
 * (`ours`) and a tolerance (`within`). `deploymentsWith` takes a predicate that tells which files exist.
 */
import { expect, it } from "vitest";
import { deployments, deploymentsWith } from "../../src/tools/validation/models/deployments.ts";

// The other rows take several seconds, and are left to `npm run validation`.
const grenobleRows = deployments.rows.filter(({ source }) => source.includes("mercator"));
const skipNote =
  grenobleRows.length > 0 ? "" : "(skipped: RESONANCE_DEPLOYMENTS names no folder with iotlab-grenoble/)";

it.skipIf(grenobleRows.length === 0)(
  `Grenoble's held-out nodes are predicted within the targets ${skipNote}`,
  { timeout: 120_000 },
  () => {
    for (const { published, within, ours } of grenobleRows)
      expect(Math.abs(ours() - Number(published))).toBeLessThanOrEqual(within);
  },
);

it("rows without their data are skipped with a message", () => {
  expect(deploymentsWith(() => false)).toMatchObject({ rows: [], skipped: expect.any(String) });
  const complete = deploymentsWith(() => true);
  expect(complete.skipped).toBeUndefined();
  const lackingOneFile = deploymentsWith((file) => !file.endsWith("3.csv"));
  expect(lackingOneFile.rows).toHaveLength(complete.rows.length - 1);
  expect(lackingOneFile.skipped).toContain("3.csv");
});
