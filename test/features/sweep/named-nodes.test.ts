import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();

afterAll(temporary.remove);

it("refuses swept names of nodes that are not there, before anything is simulated", () => {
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
  const planned = (routers: string) =>
    planStudy({ file, seed: undefined, set: [`protocols.meshtastic.roles.router=${routers}`], seeds: 2 });
  expect(planned("[tower],[hill]").cellCount).toBe(2);
  expect(() => planned("[tower],[towre]")).toThrow(/no node "towre".* Did you mean tower\?/);
});
