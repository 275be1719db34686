import { describe, expect, it } from "vitest";
import { buildTopologyAnswers, cutOffAnswerForPreset } from "../../../src/features/mesh/topology-answers.ts";

/** A mesh of links such as "roof-tower"; the first name is the gateway. */
function waysOf(links, { alone = [], leaves = [], mains = [] } = {}) {
  const ends = links.map((link) => link.split("-"));
  const names = [...new Set([...ends.flat(), ...alone])];
  const neighbours = names.map((name) =>
    ends
      .filter((pair) => pair.includes(name))
      .map(([a, b]) => names.indexOf(a === name ? b : a))
      .sort((a, b) => a - b),
  );
  return {
    names,
    gateways: [0],
    graph: { order: names.length, neighbours },
    isLeaf: (vertex) => leaves.includes(names[vertex]),
    isOnBattery: (vertex) => !mains.includes(names[vertex]),
    isOnMains: (vertex) => mains.includes(names[vertex]),
  };
}

const SYSTEM = { system: "meshtastic" };
/** Who is cut off, what if the gateway fails, who hears nobody, and who should relay. */
const answersTo = (...given) => buildTopologyAnswers(waysOf(...given), SYSTEM).map(({ answer }) => answer);

describe("answers from the graph of a mesh", () => {
  it("name who cuts off most, and whom", () => {
    const [cutOff] = answersTo(["roof-tower", "tower-mill", "tower-farm", "farm-barn", "roof-school"]);
    expect(cutOff).toBe(
      "Without tower, 3 nodes are cut off from roof (mill, farm and barn); without farm, 1 node (barn).",
    );
  });

  it("say that nobody is cut off from a ring", () => {
    const [cutOff] = answersTo(["roof-tower", "tower-mill", "mill-farm", "farm-roof"]);
    expect(cutOff).toBe("Nobody: each node that reaches roof has another way there.");
  });

  it("know that leaves pass nothing on", () => {
    const ring = ["roof-tower", "tower-mill", "mill-farm", "farm-roof"];
    expect(answersTo(ring, { leaves: ["farm"] })[0]).toMatch(/^Without tower, 1 node is cut off from roof \(mill\)/u);
  });

  it("name who hears nobody, and who is apart", () => {
    const [, , alone] = answersTo(["roof-tower", "barn-well"], { alone: ["hut"] });
    expect(alone).toBe("hut. No way leads from barn and well to roof.");
  });

  it("choose the relay that reaches most, and of equal ones that on the mains", () => {
    const links = ["roof-tower", "roof-mill", "tower-farm", "mill-farm", "mill-barn"];
    expect(answersTo(links)[3]).toMatch(/^mill is enough: 4 of 4 nodes then reach roof/u);
    expect(answersTo(links.slice(0, 4), { mains: ["mill"] })[3]).toMatch(/^mill is enough/u);
    expect(answersTo(links.slice(0, 4), { mains: ["tower"] })[3]).toMatch(/^tower is enough/u);
  });

  it("say which roles that takes, and which relays run on batteries", () => {
    const links = ["roof-tower", "tower-mill", "mill-farm"];
    const relays = answersTo(links, { mains: ["tower"] })[3];
    expect(relays).toContain("Of these, mill runs on batteries.");
    expect(relays).toMatch(/keep the role CLIENT .* all others get CLIENT_MUTE\.$/u);
  });

  it("say what is lost with the gateway, and less where it is a guess", () => {
    const ways = waysOf(["roof-tower", "tower-mill", "roof-school"]);
    const lossOf = (isGatewayGuessed) => buildTopologyAnswers(ways, { ...SYSTEM, isGatewayGuessed })[1];
    expect(lossOf(false)).toEqual({
      question: "And if roof itself fails?",
      answer: "No readings arrive until it is back. 1 node loses the others (school).",
    });
    expect(lossOf(true).answer).toBe("1 node loses the others (school).");
  });

  it("count each of several gateways among those that may fail", () => {
    const ways = { ...waysOf(["roof-tower", "tower-mill", "roof-school"]), gateways: [0, 1] };
    expect(buildTopologyAnswers(ways, SYSTEM)[0].answer).toBe(
      "Without roof, 1 node is cut off from roof and tower (school); without tower, 1 node (mill).",
    );
  });

  it("tell all names, or as many as are asked for", () => {
    const ways = waysOf(["roof-tower", "tower-a", "tower-b", "tower-c", "tower-d"]);
    expect(buildTopologyAnswers(ways, SYSTEM)[0].answer).toContain("(a, b, c and d)");
    expect(buildTopologyAnswers(ways, { ...SYSTEM, most: 2 })[0].answer).toContain("(a, b and 2 more)");
  });

  it("say who is cut off with another preset where that differs", () => {
    const ring = waysOf(["roof-tower", "tower-mill", "mill-roof"]);
    const line = waysOf(["roof-tower", "tower-mill"]);
    expect(cutOffAnswerForPreset("ShortFast", ring, ring)).toEqual([]);
    expect(cutOffAnswerForPreset("ShortFast", line, ring)[0].answer).toBe(
      "Without tower, 1 node is cut off from roof (mill).",
    );
  });
});
