import { describe, expect, it } from "vitest";
import { meshPageAdvice } from "../../../src/features/mesh/page-advice.ts";

const arm = (protocol, shares) => ({
  ...{ id: protocol, protocol, kind: "meshtastic", choices: {}, circumstances: {} },
  worlds: shares.map((deliveryRatio) => ({ deliveryRatio })),
});

function found(basis, router) {
  const names = ["roof", "mill"];
  const ways = { names, gateways: [0], graph: { order: 2, neighbours: [[1], [0]] } };
  const plan = { mesh: { kind: "a table", nodes: names }, nodes: names, system: "meshtastic", hasLinks: true };
  return { plan: { ...plan, gateways: ["roof"], why: "middle" }, ways, basis, router };
}

describe("the page of a mesh", () => {
  it("begins with what a ROUTER brings, and whose readings get lost", () => {
    const study = { arms: [arm("by-the-clock", [0.78, 0.8]), arm("one-router", [0.94, 0.96])] };
    const arriving = new Map([["mill", 0.2]]);
    const { headline, arms } = meshPageAdvice(found("good", "tower"), study, { asked: [], arriving });
    expect(headline).toBe(
      "95 % of all readings arrive if tower is a ROUTER, 79 % as it is now, but fewer than 70 % of those of 1 node.",
    );
    expect(arms[1]).toEqual({ id: "one-router", settings: "a reading every 15 min; tower is a ROUTER", worlds: 2 });
  });

  it("warns first that a guess knows no hills, and names no options", () => {
    const study = { arms: [arm("by-the-clock", [0.9])] };
    const asked = [
      { question: "And the sun?", answer: "With 3 Ah (--battery names another), yes.", pageAnswer: "With 3 Ah, yes." },
    ];
    const advice = meshPageAdvice(found("town"), study, { asked, arriving: new Map() });
    expect(advice.headline).toBe(
      "A guess that knows no hills or buildings: 90 % of all readings arrive. Only one seed was simulated: others may differ.",
    );
    expect(advice.sentences.join()).toContain("Hills and buildings are not modelled");
    expect(advice.sentences.join()).not.toContain("--");
    expect(advice.asked[0].answer).toBe("With 3 Ah, yes.");
  });

  it("has no advice where nothing has a result", () => {
    const study = { arms: [arm("by-the-clock", [])] };
    expect(meshPageAdvice(found("good"), study, { asked: [], arriving: new Map() })).toBeUndefined();
  });
});
