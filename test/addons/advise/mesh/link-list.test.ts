import { describe, expect, it } from "vitest";
import { parseMeshFile } from "../../../../src/addons/advise/mesh/parse-mesh.ts";

describe("a list of links without a header", () => {
  it.each(["gateway,a\na,b\nb,c\n", "# a row\r\ngateway a -7.5 dB\r\n\r\na b 2 dB # uphill\r\nb c 0 dB"])(
    "is parsed as a mesh: %j",
    (text) => {
      const { nodes, links } = parseMeshFile(text, "edges.csv")!;
      expect(nodes.map(({ name }) => name)).toEqual(["gateway", "a", "b", "c"]);
      expect([nodes[0].role, links.length]).toEqual(["gateway", 3]);
    },
  );

  it.each(["time,value\n0,1\n1,2\n", "0,1\n1,2\n", "loft,21\nloft,22\n", "Dear all\nthank you\n", ""])(
    "is not detected in %j",
    (text) => expect(parseMeshFile(text, "my.csv")).toBeUndefined(),
  );
});
