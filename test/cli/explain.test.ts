import { afterAll, beforeAll, expect, it } from "vitest";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { type Temporary, temporaryFolder } from "./temporary.ts";

sweepHere();

const SCENARIO = `title: Without its gateway
duration: 10 min
nodes: { count: 3, gateways: 1 }
topology: { kind: line }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, episode: { every: 2 min, lasts: 1 min, magnitude: [15 Hz, 30 Hz] } }
audience: { who: sink, alarm: { outside: [40 Hz, 60 Hz] } }
protocols: { deadband: { delta: 5 Hz } }
routing: known
faults: [{ kind: down, who: gateways, at: 1 s }]
`;

let temporary: Temporary;
beforeAll(async () => {
  temporary = temporaryFolder();
  temporary.write("down.yaml", SCENARIO);
  expect((await command("run", "./down.yaml", "--json", "--out", "./out")).code).toBe(0);
});
afterAll(() => temporary.remove());

const command = (...words: readonly string[]) => calledIn(temporary.folder, ...words);

it("lists the worst events, each with the flags that explain it", async () => {
  const { code, stdout, stderr } = await command("explain", "./down.yaml");
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  // The row's first two counts are equal: every alarm is missed.
  expect(stdout).toMatch(/^deadband +([1-9]\d*) +\1 /m);
  const [, options] = /missed\. +(--protocol deadband --node \S+ --event "[^"]+")\n/.exec(stdout)!;
  const words = Array.from(options!.matchAll(/"([^"]+)"|\S+/g), ([word, quoted]) => quoted ?? word);
  const story = await command("explain", "./out", ...words);
  expect(story.stdout).toMatch(/^ {4}gateway .*down .* 1 s .*fault/m);
  expect(story.stdout).toMatch(/: gateway .*down\./);
  // A stored run gives the same output as its scenario.
  expect(await command("explain", "./out")).toEqual({ code, stdout, stderr });
});

it("explains a single run of the scenario in a sweep's folder", async () => {
  temporary.write("many.yaml", `${SCENARIO}repeat: { seeds: 2 }\n`);
  expect((await command("sweep", "./many.yaml", "--out", "./many")).code).toBe(0);
  const { code, stdout, stderr } = await command("explain", "./many");
  expect([code, stdout]).toEqual([0, (await command("explain", "./many.yaml")).stdout]);
  expect(stderr).toMatch(/sweep.* many\/scenario\.yaml/);
});

it("prints identifiers that trace and explain accept, and bare Mermaid", async () => {
  expect((await command("run", "./down.yaml", "--set", "faults=[]", "--trace", "--out", "./up")).code).toBe(0);
  const [, message] = /--message (\S+)\n/.exec((await command("explain", "./up")).stdout)!;
  expect((await command("trace", "./up", "--message", message!)).code).toBe(0);
  const [{ stories, diagram }] = JSON.parse(
    (await command("explain", "./up", "--message", message!, "--json")).stdout,
  ).protocols;
  expect([stories[0].message, diagram.participants.includes("gateway")]).toEqual([message, true]);
  const mermaid = await command("explain", "./up", "--from", "0s", "--until", "2 min", "--mermaid");
  expect(mermaid.stdout).toMatch(/^sequenceDiagram\n/);
  for (const words of [
    ["--mermaid"],
    ["--mermaid", "--from", "1 s", "--json"],
    ["--message", "node-1:5"],
    ["--until", "soon"],
  ])
    expect(await command("explain", "./up", ...words)).toMatchObject({
      code: 2,
      stdout: words.includes("--json") ? expect.stringContaining('"error"') : "",
    });
});

it("rejects an unknown node or protocol, and a malformed or too late time", async () => {
  const refused = async (...words: string[]) => {
    const { code, stderr } = await command("explain", "./down.yaml", ...words);
    return [code, stderr];
  };
  expect(await refused("--node", "nobody")).toEqual([2, expect.stringContaining("node nobody")]);
  expect(await refused("--event", "soon")).toEqual([2, expect.stringContaining("--event soon: expected a time")]);
  expect(await refused("--event", "10:00")).toEqual([2, expect.stringMatching(/\bend\b.* 10 min/)]);
  expect(await refused("--protocol", "mqtt")).toEqual([2, expect.stringContaining("one of deadband.")]);
});
