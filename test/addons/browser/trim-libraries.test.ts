import { expect, it } from "vitest";
import { engineChunk } from "../../../src/addons/browser/bundle/page-engine.ts";

it("a report's engine does not call the YAML writer, which it lacks", async () => {
  const modules = Object.entries((await engineChunk("results")).modules);
  const [, api] = modules.find(([path]) => /yaml.browser.dist.public-api/.test(path))!;
  expect(api.code).toContain("function parseDocument");
  expect(api.code).not.toContain("function stringify");
});
