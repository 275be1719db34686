// The file is synthetic, but its 92 nodes, 296 directed links and SNR quantiles (dB) follow a real LoRa mesh; the generator cites it.

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { neighbourMesh } from "../../../models/data/site/neighbour-table.ts";
import { townLinks } from "../../support/town-links.ts";

const shipped = readFileSync(new URL("../../../scenarios/data/town-links.csv", import.meta.url), "utf8");

it("the town links file matches its generator, and the link count and SNR quantiles of the measured network", () => {
  expect(shipped).toBe(townLinks());
  const links = neighbourMesh(shipped, "town-links.csv").links;
  const ratiosDb = links.map(({ quality }) => quality.value).sort((a, b) => a - b);
  const quantiles = [0, 0.05, 0.25, 0.5, 0.75, 0.95, 1].map((share) => ratiosDb[Math.round(share * 295)]);
  expect(links).toHaveLength(296);
  expect(new Set(links.map(({ receiver }) => receiver)).size).toBe(92);
  [-20.75, -19.06, -17.5, -10.88, -3.75, 5.81, 6.75].forEach((measured, i) => {
    expect(Math.abs(quantiles[i] - measured)).toBeLessThanOrEqual(0.25);
  });
});
