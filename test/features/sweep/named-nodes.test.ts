import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { checkCells } from "../../../src/platform/node/check-cells.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();

afterAll(temporary.remove);

it("refuses unknown node names in a sweep before anything is simulated", () => {
  const file = join(temporary.folder, "mesh.yaml");
  writeFileSync(
    join(temporary.folder, "neighbours.csv"),
    "node,neighbour,snr\nroof,tower,5\ntower,roof,5\nhill,roof,3\n",
  );
  writeFileSync(
    file,
    `title: Three nodes
duration: 1 h
nodes: { board: rak4631 }
topology: { kind: file, path: neighbours.csv, gatewayNodes: [roof] }
radio: { kind: lora, preset: LongFast, region: eu868 }
sensor: { kind: vibration, every: 5 min }
audience: sink
protocols: { meshtastic: { report: { interval: 15 min } } }
`,
  );
  const check = (routers: string) =>
    checkCells({ file, text: readFileSync(file, "utf8"), set: [`protocols.meshtastic.roles.router=${routers}`] });
  // The comma sweeps two router lists; each combination of swept values is a cell.
  expect(check("[tower],[hill]")).toEqual({ problems: [], checked: 2, isStopped: false, needs: expect.any(Array) });
  expect(check("[tower],[towre]").problems).toMatchObject([
    { cell: { index: 1 }, hint: expect.stringContaining("tower") },
  ]);
});
