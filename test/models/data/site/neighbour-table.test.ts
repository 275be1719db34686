// Tables of measured links. In a row, `node` is the receiver and `neighbour` the transmitter; most rows describe the link b → a.

import { describe, expect, it } from "vitest";
import { file, readTopologyNodeNames } from "../../../../models/topology/file-topology.ts";

function read(text: string) {
  const names = readTopologyNodeNames(text, "mesh.csv");
  const context = { order: names.length, names, text: () => text, random: () => 0 };
  const { neighbours, measured } = file.build({ path: "mesh.csv", gatewayNodes: undefined }, context);
  /** The link quality from `from` to `to`. */
  const quality = (from: string, to: string) => {
    const at = neighbours[names.indexOf(from)].indexOf(names.indexOf(to));
    return measured!.qualities[names.indexOf(from)][at];
  };
  return { names, neighbours, kind: measured?.kind, quality };
}

describe("a neighbour table", () => {
  it("is read in Meshtastic's NeighborInfo layout: receiver, sender and SNR", () => {
    const { names, kind, quality } = read("node_id,neighbor_id,snr\n!a,!b,-7.5\n!b,!a,-9.25\n!b,!c,3\n");
    expect([names, kind]).toEqual([["!a", "!b", "!c"], "snr"]);
    expect([quality("!b", "!a"), quality("!a", "!b"), quality("!c", "!b")]).toEqual([-7.5, -9.25, 3]);
  });

  it("assumes symmetry for an unlisted direction, and uses the median of repeated rows", () => {
    const rows = [-3, -20, -5, -4].map((snr) => `a,b,${snr}`).join("\n");
    const { quality } = read(`node,neighbour,snr\n${rows}`);
    expect([quality("b", "a"), quality("a", "b")]).toEqual([-4.5, -4.5]);
  });

  it.each([
    ["# pasted\r\n\r\nNode;Neighbour;SNR (dB)\r\na;b;-7.5 dB\r\n", "snr", -7.5],
    ["to\tfrom\trssi\na\tb\t-101 dBm", "rssi", -101],
    ['"From","To","Packet loss"\n"b","a",12 %', "loss", 0.12],
    ["a title\nsep=;\nnode;neighbour;snr\na;b;-7,5", "snr", -7.5],
    ["node,neighbour,loss_percent\na,b,0.5", "loss", 0.005],
    ["node,neighbour,Loss (%)\na,b,50", "loss", 0.5],
    ["src,dst,pdr\nb,a,0.75", "loss", 0.25],
    ["src,dst,PRR %\nb,a,75", "loss", 0.25],
    // Loss per direction is 1 − 1/√ETX; an LQI of 255 maps to −10 dBm, as in Z-Stack.
    ["node,neighbour,etx\na,b,4", "loss", 0.5],
    ["node,neighbour,lqi\na,b,255", "rssi", -10],
    ["from,to,gateway_id,rssi\nb,^all,a,-90", "rssi", -90],
    ["node,neighbour,snr\na,b,-7.5E+00", "snr", -7.5],
    ["Node,Neighbour,SNR\na,b,1\nA,B,3\na,c,3", "snr", 2],
    ["node_name,node_id,neighbor_name,neighbor_id,snr,rssi\nAnn,a,Bob,b,-1,-90", "snr", -1],
  ])("may be written as %j", (text, kind, value) => {
    const table = read(text);
    expect(table.kind).toBe(kind);
    expect(table.quality("b", "a")).toBeCloseTo(value, 12);
  });

  it("skips relayed packets", () => {
    // b's packet was relayed: its hop_limit is below its hop_start.
    const rows = "from,to,gateway_id,rssi,hop_start,hop_limit\na,^all,g,-90,3,3\nb,^all,g,-60,3,2";
    expect(read(rows).names).toEqual(["g", "a"]);
  });

  it("leaves out rows without a value", () => {
    expect(read("node,neighbour,snr\na,b,1\na,c,\nb,d,null").names).toEqual(["a", "b"]);
  });

  it.each([
    ["node,other,snr\na,b,3", "columns named node, neighbour"],
    ["node,neighbour,snr\na,b,-101", "a signal-to-noise ratio in dB"],
    ["node,neighbour,loss\na,b,12", "loss_percent"],
    ["node,neighbour,snr\na,b,good", "a signal-to-noise ratio in dB"],
    ["from,to,rssi\na,^all,-90", /transmitter.*receiver/],
    ["node,neighbour,snr\na,a,1", "two different nodes"],
    ["node,neighbour,snr\na,b,", "a signal-to-noise ratio in dB"],
    ["node,neighbour,snr,SNR\na,b,1,2", "one column per field"],
  ])("is rejected with the cause: %j", (text, expected) => {
    expect(() => read(text)).toThrow(expected);
  });
});

describe("a list of links", () => {
  it("may give a quality per link or per direction, with the receiver first", () => {
    const { kind, quality } = read("a b 12%\nb a 30 % # worse\nb c 1 %");
    expect([kind, quality("b", "a"), quality("a", "b"), quality("c", "b"), quality("b", "c")]).toEqual([
      "loss",
      0.12,
      0.3,
      0.01,
      0.01,
    ]);
    expect(read("a b -7.5 dB").kind).toBe("snr");
    expect(read("a b -101 dBm").kind).toBe("rssi");
  });

  it("may have node names that look like column headers", () => {
    expect(read("node sensor\nsensor rx").names).toEqual(["node", "sensor", "rx"]);
    expect(read("tx,rx\nrx,a").names).toEqual(["tx", "rx", "a"]);
  });

  it.each([
    ["a b -7.5 dB\nb c -3 dBm", "line 2: one quality given as rssi, others as snr"],
    ["a b -7.5 dB\nb c", "line 2: some links have a quality"],
    ["b c\na b -7.5 dB", "line 2: some links have a quality"],
    ["a b -7,5 dB", "line 1: expected two node names, found 3"],
  ])("is rejected if qualities are inconsistent: %j", (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});
