/** The node layout that the animation draws, for the chain gateway – a – b. */
import { afterAll, beforeAll, expect, it } from "vitest";
import { buildSiteLayout } from "../../../../../src/addons/browser/page/engine/site-layout.ts";
import { loadScenario } from "../../../../../src/platform/node/load-scenario.ts";
import { build } from "../../../../../src/run/setup/build.ts";
import { type Temporary, temporaryFolder } from "../../../../cli/temporary.ts";

let temporary: Temporary;
beforeAll(() => {
  temporary = temporaryFolder();
  temporary.write("links.csv", "node,neighbour,snr\ngateway,a,7\na,gateway,7\na,b,7\nb,a,7\n");
  temporary.write("places.csv", "name,x,y\ngateway,0,0\na,10,0\nb,20,0\n");
});
afterAll(() => temporary.remove());

const PLACED = "nodes: { placement: { kind: file, path: places.csv } }\nchannel: { environment: ideal }";

/** @param lines scenario lines for placement and topology */
function siteWith(name: string, ...lines: readonly string[]) {
  const rest = ["title: t", "duration: 1 h", "radio: lora", "sensor: { kind: vibration }", "protocols: { send-all: }"];
  const { scenario, text } = loadScenario(temporary.write(name, [...rest, ...lines].join("\n")));
  return buildSiteLayout(build(scenario, text));
}

it("includes measured links even if nodes have positions, and no links for positions alone", () => {
  const site = siteWith("linked.yaml", PLACED, "topology: { kind: file, path: links.csv }");
  const names = site.links?.map((node) => site.nodes[node]!.name);
  // `links` is a flat list of node indices: two links with two ends each.
  const links = [names.slice(0, 2), names.slice(2)].map((ends) => ends.toSorted().join("–"));
  expect(links.toSorted()).toEqual(["a–b", "a–gateway"]);
  const positions = Object.fromEntries(site.nodes.map(({ name, x, y }) => [name, [x, y]]));
  expect(positions).toEqual({ gateway: [0, 0], a: [10, 0], b: [20, 0] });
  expect(siteWith("placed.yaml", PLACED)).not.toHaveProperty("links");
});
