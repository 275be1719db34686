import { describe, expect, it } from "vitest";
import { buildSiteLayout } from "../../../../../src/addons/browser/page/engine/site-layout.ts";
import { build } from "../../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";

const TEXT = `title: topology with a radio
duration: 10 min
nodes: { count: 11 }
topology: { kind: ring }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration, every: 2 min }
protocols: { send-all: }`;

describe("a generated topology with a radio", () => {
  it("is drawn with its edges in the page", () => {
    const readNoFile = () => "";
    const layout = buildSiteLayout(build(scenarioOf(TEXT, []), readNoFile));
    // A ring of 11 nodes and the gateway has 12 edges. `links` is a flat list of their end points.
    expect(layout.links).toHaveLength(2 * 12);
  });
});
