import { afterEach, expect, it, vi } from "vitest";
import { deployments } from "./models/deployments.ts";

afterEach(() => vi.unstubAllEnvs());

// The other rows take several seconds, and are left to `npm run validation`.
const quick = deployments.rows.filter(({ source }) => source.includes("mercator"));
const where = quick.length > 0 ? "" : "(skipped: RESONANCE_DEPLOYMENTS names no folder with iotlab-grenoble/)";

it.skipIf(quick.length === 0)(
  `Grenoble's held-back nodes are predicted within the targets ${where}`,
  { timeout: 120_000 },
  () => {
    for (const { published, within, ours } of quick)
      expect(Math.abs(ours() - Number(published))).toBeLessThanOrEqual(within);
  },
);

it("without data there are no rows, and a message", async () => {
  vi.stubEnv("RESONANCE_DEPLOYMENTS", undefined);
  vi.resetModules();
  const { deployments: bare } = await import("./models/deployments.ts");
  expect(bare).toMatchObject({ rows: [], skipped: expect.stringContaining("RESONANCE_DEPLOYMENTS") });
});
