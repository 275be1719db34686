/** Machine names in the output of `resonance cluster`. */

import { describe, expect, it } from "vitest";
import { parseCluster } from "../../../../src/addons/language-models/cluster/index.ts";
import { tooLargeSentences } from "../../../../src/addons/language-models/cluster/memory-shortfall.ts";
import { formatLayerAssignment } from "../../../../src/addons/language-models/cluster/strategy-table.ts";

describe("the output", () => {
  it("names suggested machines with their memory size", () => {
    const advice = (model: string, quantization: string) =>
      tooLargeSentences(parseCluster({ model, quantization, machines: "mac mini m4" }).question).join(" ");
    expect(advice("qwen-2.5-14b", "q8")).toContain("the Mac mini M4 has 12.9 GB for models: ");
    expect(advice("qwen-2.5-14b", "q8")).toContain("a Raspberry Pi 5 with 16 GB alone (about ");
    expect(advice("qwen-2.5-32b", "q4")).toContain("a PC with NVIDIA RTX 3090 and 24 GB alone (about ");
  });

  it("names the machines among which layers are split", () => {
    const { strategies } = parseCluster({ model: "llama-3-8b", machines: "mac mini m4, 2 raspberry pi 5" });
    const strategy = strategies.find(({ kind }) => kind === "tensor")!;
    expect(formatLayerAssignment({ kind: "tensor", strategy } as never)).toBe("1/2 of each on 2 Raspberry Pi 5");
  });
});
