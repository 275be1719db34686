// `resonance new scenario`: its file runs as it is, and with each commented section.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { loadScenario, run } from "../../src/index.ts";
import { cellOverrides, sampleCells } from "../../src/loader/sweep/cells.ts";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { scenarioDescription } from "../../src/scenario/description.ts";
import { scenarioJsonSchema } from "../../src/scenario/json-schema.ts";
import { STARTER_SCENARIO } from "../../src/scenario/starter-scenario.ts";
import { read } from "../../src/tools/project.ts";
import { calledIn } from "./call.ts";
import { temporaryFolder } from "./temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const create = (name: string) => calledIn(temporary.folder, "new", "scenario", name);
const textOf = (name: string) => readFileSync(join(temporary.folder, name), "utf8");

describe("new scenario", () => {
  it("writes a valid file, whose first line names the schema beside it", async () => {
    expect((await create("./sites/hall")).code).toBe(0);
    const [, schema] = /^# yaml-language-server: \$schema=(\S+)\n/.exec(textOf("sites/hall.yaml"))!;
    expect(JSON.parse(textOf(join("sites", schema)))).toEqual(
      JSON.parse(JSON.stringify(scenarioJsonSchema(scenarioDescription))),
    );
    expect((await calledIn(temporary.folder, "validate", "./sites/hall.yaml")).code).toBe(0);
  });

  it("replaces neither a scenario nor another schema", async () => {
    temporary.write("mine.yaml", "mine");
    temporary.write("scenario.schema.json", "mine");
    expect((await create("./mine.yaml")).code).toBe(2);
    expect((await create("./other")).code).toBe(0);
    expect([textOf("mine.yaml"), textOf("scenario.schema.json")]).toEqual(["mine", "mine"]);
    expect(JSON.parse(textOf(/\$schema=(\S+)/.exec(textOf("other.yaml"))![1]))).toHaveProperty("properties");
  });

  it("refuses a name that is a folder's", async () => {
    expect((await create("./sites/")).code).toBe(2);
  });
});

describe("the starter scenario", () => {
  const [active, ...commented] = STARTER_SCENARIO.split(/\n(?=\n##)/);
  const sections = commented.map((block) => block.replaceAll(/^# /gm, "")).filter((block) => parse(block) !== null);

  /** The file with one section uncommented, and without the sections that this replaces. */
  function withSection(section: string): string {
    const replaced = Object.keys(parse(section) ?? {}).map((key) => new RegExp(`^${key}:.*\n( .*\n)*`, "m"));
    return `${replaced.reduce((text, pattern) => text.replace(pattern, ""), active)}\n${section}`;
  }

  it("shows an alarm, commands, a sweep and another radio", () => {
    expect(sections.map((section) => Object.keys(parse(section))[0])).toEqual([
      "audience",
      "traffic",
      "sweep",
      "radio",
    ]);
  });

  it.each(["", ...sections])("runs, and each row delivers, with the section %j", (section) => {
    const text = withSection(section);
    const sweep = loadSweep(text, { file: "site.yaml" });
    const { parameters } = [...sampleCells(sweep.axes, sweep.except)].at(-1)!;
    const { result } = run(loadScenario({ text }, { set: [...cellOverrides(parameters), "duration=1 h"] }));
    expect(Object.keys(result.protocols)).toHaveLength(5);
    for (const { metrics } of Object.values(result.protocols)) expect(metrics.deliveryRatio).toBeGreaterThan(0.9);
  });

  it.each(["README.md", "docs/tutorial.md"])("is quoted in %s", (page) => {
    expect(read(page)).toContain(`\`\`\`yml\n${active}\n\`\`\``);
  });
});
