import { describe, expect, it } from "vitest";
import { answerFromSimulation } from "../../../src/features/mesh/simulation-answers.ts";

/** An arm whose worlds have these shares of readings delivered. */
function arm(protocol, preset, shares, { load = 0.1, events = 10, missed = 0, lives } = {}) {
  const worlds = shares.map((deliveryRatio, seed) => ({
    ...{ deliveryRatio, channelLoad: { mean: load, max: load }, events, missedEvents: missed },
    lifeDays: lives && { firstDead: lives[seed] },
  }));
  return { protocol, worlds, choices: preset === undefined ? {} : { "radio.preset": preset }, circumstances: {} };
}

const answerTo = (question, arms) =>
  answerFromSimulation({ arms }).find((one) => one.question.startsWith(question))?.answer;

describe("answers from simulated worlds", () => {
  it("name the preset that brings most in each world", () => {
    const arms = [
      arm("by-the-clock", "LongFast", [0.5, 0.6]),
      arm("by-the-clock", "MediumFast", [0.8, 0.9]),
      arm("by-the-clock", "ShortFast", [undefined, undefined]),
    ];
    const answer = "MediumFast: 85 % of all readings arrive, more than with LongFast (55 %), in each of 2 seeds.";
    const rest = "All that follows is for MediumFast.";
    expect(answerTo("Which preset", arms)).toBe(`${answer} There was no time to try ShortFast. ${rest}`);
    const apart = { ...arm("by-the-clock", "ShortTurbo", [undefined, undefined]), hasFailed: true };
    expect(answerTo("Which preset", [...arms, apart])).toBe(
      `${answer} With ShortTurbo, most nodes are out of reach. There was no time to try ShortFast. ${rest}`,
    );
  });

  it("prefer the preset that leaves the channel to others where chance turns the order", () => {
    const arms = [
      arm("by-the-clock", "LongFast", [0.9, 0.7], { load: 0.08 }),
      arm("by-the-clock", "MediumFast", [0.8, 0.72], { load: 0.02 }),
    ];
    expect(answerTo("Which preset", arms)).toMatch(
      /^MediumFast: 76 % .*, about as many as with LongFast \(80 %\), .*\(2 %\)\. All that/u,
    );
  });

  it("count a preset as worse that is as good in one world and never better", () => {
    const arms = [
      arm("by-the-clock", "LongFast", [1, 0.8], { load: 0.01 }),
      arm("by-the-clock", "ShortFast", [1, 1], { load: 0.02 }),
    ];
    expect(answerTo("Which preset", arms)).toContain(
      "ShortFast: 100 % of all readings arrive, more than with LongFast (90 %).",
    );
  });

  it("are about the preset that was chosen, and no other", () => {
    const presets = { LongFast: 0.5, MediumFast: 0.8, MediumSlow: 0.7 };
    const few = { LongFast: 0.5, MediumFast: 0.6, MediumSlow: 0.9 };
    const arms = Object.entries(presets).flatMap(([preset, share]) => [
      arm("by-the-clock", preset, [share, share], { missed: preset === "MediumFast" ? 4 : 1 }),
      arm("few-relays", preset, [few[preset], few[preset]]),
      arm("often", preset, [share, share], { missed: 0 }),
    ]);
    expect(answerTo("Does it help", arms)).toBe(
      "No: 60 % of all readings arrive then, 80 % if all nodes forward what they hear, in each of 2 seeds. With MediumSlow it does: 90 % arrive if only these relay.",
    );
    expect(answerTo("Does reporting more often", arms)).toContain("0 of 20 alarms are missed, and 8 with one every 15");
  });

  describe("about reports", () => {
    const often = arm("by-the-clock", "LongFast", [0.5, 0.6], { load: 0.4, missed: 2 });
    const changes = arm("changes", "LongFast", [0.9, 0.9], { missed: 1 });
    const hourly = (shares, missed) =>
      answerTo("Does reporting less often", [often, arm("hourly", "LongFast", shares, { missed }), changes]);

    it("say whether hourly readings arrive better", () => {
      expect(hourly([0.8, 0.9], 2)).toMatch(
        /^Yes: of hourly readings 85 % arrive, of those sent every 15 min 55 %, in each of 2 seeds\. .* 10 % instead of 40 %/u,
      );
      expect(hourly([0.4, 0.9], 2)).toMatch(/^Hardly: .*; other seeds reverse that\./u);
    });

    it("advise against hourly readings that miss more than chance explains", () => {
      const missed = "of 20 alarms, 14 are missed with hourly readings, 4 with one every 15 min, and 2 if nodes send";
      expect(hourly([0.5, 0.6], 7)).toMatch(new RegExp(`^No: ${missed} .*The alarms are an example`, "u"));
      expect(hourly([0.8, 0.9], 7)).toContain("More of them arrive, though");
      expect(hourly([0.5, 0.6], 3)).toMatch(/^Hardly: /u);
    });

    it("say whether the channel has room for more of them", () => {
      const more = (load, missed) =>
        answerTo("Does reporting more", [
          arm("by-the-clock", "LongFast", [0.5, 0.6], { missed: 7 }),
          arm("often", "LongFast", [0.5, 0.6], { load, missed }),
        ]);
      expect(more(0.2, 1)).toMatch(/^Yes: with a reading every 5 min, 2 of 20 alarms are missed, and 14 with/u);
      expect(more(0.3, 1)).toMatch(/^Only in a mesh with less traffic: /u);
      expect(more(0.2, 6)).toMatch(/^Perhaps: .*, which may be random variation\./u);
      expect(more(0.2, 7)).toMatch(/^Hardly: /u);
    });
  });

  it("say whether it helps if few relay", () => {
    const all = arm("by-the-clock", "LongFast", [0.5, 0.6]);
    const few = (...shares) => answerTo("Does it help", [all, arm("few-relays", "LongFast", shares)]);
    expect(few(0.7, 0.8)).toMatch(/^Yes: 75 %/u);
    expect(few(0.3, 0.4)).toMatch(/^No: 35 %/u);
    expect(few(0.5, 0.61)).toMatch(/^It makes no difference: /u);
  });

  it("say whether one ROUTER helps", () => {
    const arms = (...shares) => [arm("by-the-clock", "LongFast", [0.5, 0.6]), arm("one-router", "LongFast", shares)];
    const router = (...shares) => answerFromSimulation({ arms: arms(...shares) }, "tower")[1];
    expect(router(0.9, 0.92)).toMatchObject({ question: "Does it help if tower is a ROUTER?" });
    expect(router(0.9, 0.92).answer).toMatch(/^Yes: 91 %.* 55 % as it is now/u);
    expect(router(0.3, 0.4).answer).toMatch(/^No: 35 %/u);
  });

  it("count battery lives where nodes sleep", () => {
    const often = arm("by-the-clock", undefined, [1, 1], { lives: [300, 300] });
    const lasting = (...lives) =>
      answerTo("Does reporting less often help", [often, arm("changes", undefined, [1, 1], { lives })]);
    expect(lasting(600, 700)).toMatch(/^Yes: .* 1\.8 years instead of 300 days, in each of 2 seeds\.$/u);
    expect(lasting(300, 300)).toBe("No: the network lifetime is 300 days either way.");
  });
});
