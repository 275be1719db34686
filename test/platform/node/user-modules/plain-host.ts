/** A user's typed program, whose fake host has only the members that `Host` has always required. */
import { defineProtocol, type Host, type NodeHost, type ProtocolDefinition } from "../../../../src/protocol.ts";

const noop = () => {};

export function plainHost(clockUs: () => number): Host {
  return {
    ...{ name: "node-1", isGateway: false, sharedMedium: true, clockUs, random: () => 0 },
    ...{ neighbours: () => [], nextHopToGateway: () => undefined, send: noop, broadcast: noop },
    ...{ openStream: () => 0, writeStream: () => 0, closeStream: noop, setTimer: noop, cancelTimer: noop },
    ...{ work: noop, published: noop, deliver: noop, note: noop, rescanSamples: noop },
  };
}

const plain: ProtocolDefinition<Record<never, never>> = { summary: "Does nothing.", node: (_: Host) => ({}) };
export const plainNode = (context: Parameters<typeof plain.node>[2]) => plain.node(plainHost(Date.now), {}, context);
export const plainProtocol = defineProtocol(plain);

export const uptimesMs: number[] = [];
const readUptime = (host: NodeHost) => uptimesMs.push(host.uptimeMs());

export const asserting = defineProtocol({
  summary: "Uses the uptime and assertions.",
  node: (host) => ({
    onTimer() {
      host.always("time passes", host.uptimeMs() > 0);
      host.sometimes("a timer fires", true);
      readUptime(host);
    },
  }),
});

// @ts-expect-error a plain host need not have an uptime
export const wrong = (host: Host) => host.uptimeMs();
