import { describe, expect, it } from "vitest";
import { findLink, receivedDbm, rowsOnChannel } from "../../../sim/net/air/power-rows.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";
import { run } from "../../../src/run/run.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `
title: Channels
duration: 1 min
nodes: { count: 2, placement: { kind: line, spacing: 5 m } }
channel: { environment: office }
radio: { kind: ieee802154 }
sensor: { kind: vibration, every: 5 s }
protocols: { p: send-all }
`;
const jam = (channels: string) => `faults=[{ kind: jammed, who: gateways, at: 0 s${channels} }]`;
const digestOf = (...set: string[]) => runText(TEXT, set).protocols.p.digest;

describe("jammed channels", () => {
  it.each(["lpl", "always-on"])("affect a MAC in mode %s only on its own channel", (mode) => {
    const on = (...set: string[]) => digestOf(`radio.listening=${mode}`, ...set);
    const [clear, jammed] = [on(), on(jam(""))];
    expect(jammed).not.toBe(clear);
    expect(on(jam(", channels: [11, 26]"))).toBe(jammed);
    expect(on(jam(", channels: [11, 15]"))).toBe(clear);
    expect(on(jam(", channels: [11, 15]"), "radio.channel=15")).toBe(jammed);
    expect(on(jam(", channels: [26]"), "radio.channel=15")).toBe(clear);
  });

  it("are refused outside 11 to 26, and on other radios", () => {
    expect(() => digestOf(jam(", channels: [10]"))).toThrow(/channels/);
    expect(() => digestOf(jam(", channels: [11]"), "radio=lora")).toThrow(/faults.*channels/);
  });
});

const mediumOf = (set: string[], links = "") => buildWorld(scenarioOf(TEXT, set), () => links).world.medium;

describe("selective fading", () => {
  const SELECTIVE = "channel.selectiveFading={}";

  it("makes the channel matter to a MAC that does not hop", () => {
    const on = (channel: number, ...set: string[]) =>
      digestOf("nodes.placement.spacing=40 m", "radio.ccaThreshold=5 dB", `radio.channel=${channel}`, ...set);
    expect(on(11)).toBe(on(26));
    expect(on(11, SELECTIVE)).not.toBe(on(26, SELECTIVE));
    expect(digestOf("nodes.placement.spacing=40 m", "radio.ccaThreshold=5 dB", SELECTIVE)).toBe(on(26, SELECTIVE));
  });

  it("keeps one array of powers for all channels, and each channel's fades whatever radio.channel is", () => {
    const [one, other] = [11, 26].map((channel) => mediumOf([SELECTIVE, `radio.channel=${channel}`]).rows);
    expect(rowsOnChannel(one, 26).power).toBe(one.power);
    expect(rowsOnChannel(one, 26).fading.gain(0, 1, 9)).toBe(other.fading.gain(0, 1, 9));
    expect(one.fading.gain(0, 1, 9)).not.toBe(other.fading.gain(0, 1, 9));
  });

  it("leaves other radios as they are", () => {
    expect(mediumOf([SELECTIVE, "radio=lora"]).rows.fading.onChannel).toBeUndefined();
  });
});

describe.each([
  ["channel.links", ["channel.links={ file: links.csv }"]],
  ["a topology", ["nodes={}", "topology={ kind: file, path: links.csv }"]],
])("links measured by channel, in %s,", (_, source) => {
  const table = (measure: string, values: readonly string[]) =>
    [`from,to,${measure},channel`, ...values.map((cells) => `node-1,gateway,${cells}`)].join("\n");
  const RSSI = table("rssi", ["-60,11", "-70,12", "-72,12", "-90,26"]);
  const endsOf = (set: string[], links: string) => {
    const { nodes, medium } = buildWorld(scenarioOf(TEXT, [...source, ...set]), () => links).world;
    return [medium, ...["node-1", "gateway"].map((name) => nodes.findIndex((node) => node.name === name))];
  };
  const levelDbm = (set: string[], links = RSSI, channel?: number) => {
    const [medium, from, to] = endsOf(set, links);
    const rows = channel === undefined ? medium.rows : rowsOnChannel(medium.rows, channel);
    return Math.round(receivedDbm(rows, findLink(rows, from, to)) + rows.fading.staticDb(from, to));
  };

  it("have their channel's quality, or else the overall one", () => {
    expect([11, 12, 13].map((channel) => levelDbm([`radio.channel=${channel}`]))).toEqual([-60, -71, -71]);
    expect([12, 13, 26].map((channel) => levelDbm(["radio.channel=11"], RSSI, channel))).toEqual([-71, -71, -90]);
    expect(levelDbm(["radio.channel=13"], `${RSSI}\nnode-1,gateway,-80,`)).toBe(-80);
    expect(levelDbm([])).toBe(-90);
  });

  it("get a warning if they lack the channel of a MAC that does not hop", () => {
    const warned = (set: string[], links: string) =>
      run(scenarioOf(TEXT, [...source, "duration=1 min", ...set]), () => links)
        .result.diagnostics.filter(({ code }) => code === "unmeasured-channel")
        .map(({ level, values }) => ({ level, ...values }));
    const without26 = table("rssi", ["-70,12", "-60,11"]);
    expect(warned([], without26)).toEqual([{ level: "warning", channel: 26, channels: ["11", "12"] }]);
    expect(warned(["radio.channel=13"], RSSI)).toMatchObject([{ channel: 13 }]);
    expect(warned([], RSSI)).toEqual([]);
    expect(warned(["radio.listening=tsch"], without26)).toEqual([]);
    expect(warned([], table("rssi", ["-70,"]))).toEqual([]);
  });

  it("get no static fade, so that a measured loss stays the channel's mean", () => {
    expect(levelDbm(["channel.selectiveFading={}"])).toBe(-90);
    const set = ["channel.selectiveFading={}", "radio.listening=always-on", "radio.channel=12"];
    const losses = [table("loss", ["0.01,11", "0.05,12"]), table("loss", ["0.05,"])].map((links, isPlain) => {
      const [medium, from, to] = endsOf(isPlain ? set.slice(1) : set, links);
      return createMedium(medium).reachability().meanLoss(from, to);
    });
    expect(losses[0]).toBeCloseTo(losses[1], 6);
  });
});
