// The laws of commands on each radio, with RPL, several gateways and faults.

import { describe, expect, it } from "vitest";
import { runDerived } from "../support/scenarios.ts";
import { SITE, SITES, STAR, withRows } from "./command-sites.ts";

describe("every row of a comparison", () => {
  it.each(SITES)("delivers commands, and keeps the invariants: %s", (name, set) => {
    const { protocols } = runDerived(SITE, set, { isChecked: true });
    expect(Object.keys(protocols)).toHaveLength(5);
    for (const [row, { metrics, violations }] of Object.entries(protocols)) {
      expect([row, violations]).toEqual([row, []]);
      expect(metrics.commandDeliveriesDue).toBeGreaterThan(15);
      expect(metrics.commandDeliveryRatio, row).toBeGreaterThan(name.includes("faults") ? 0.7 : 0.85);
    }
  });

  it.each(SITES)("is unchanged by commands that are never sent, apart from MQTT's sessions: %s", (_, set) => {
    const alone = runDerived(SITE, [...set, "traffic=null"]).protocols;
    const beside = runDerived(SITE, [...set, "traffic.every=3000 d"]).protocols;
    const raw = ["tree", ...(/wifi|lora/.test(String(set)) ? [] : ["flood"])];
    const rows = raw.map((route) => `${route}: { kind: deadband, delta: 1 °C, route: ${route} }`).join();
    const udp = (traffic: string) => runDerived(withRows(rows), [...set, traffic]).protocols;
    Object.assign(alone, udp("traffic=null"));
    Object.assign(beside, udp("traffic.every=3000 d"));
    for (const [row, { metrics, kind }] of Object.entries(beside)) {
      const none = { commands: null, commandDeliveriesDue: null };
      expect(metrics.commands).toBe(0);
      if (!kind.startsWith("mqtt")) expect({ ...metrics, ...none }, row).toEqual(alone[row].metrics);
      else expect(metrics.samples, row).toBe(alone[row].metrics.samples);
    }
  });

  it("of MQTT pays only for its sessions, while no command is sent", () => {
    const lossless = [STAR, "channel.environment=ideal"];
    const [alone, beside] = ["traffic=null", "traffic.every=3000 d"].map(
      (traffic) => runDerived(SITE, [...lossless, traffic]).protocols,
    );
    for (const row of Object.keys(beside).filter((name) => beside[name].kind.startsWith("mqtt"))) {
      const figures = ({ metrics }) => [metrics.updates, metrics.deliveryRatio, metrics.bytesByPurpose.payloads];
      expect(figures(beside[row]), row).toEqual(figures(alone[row]));
    }
  });
});
