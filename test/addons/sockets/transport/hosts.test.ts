/** Protocols use only the `Host` interface, so they run unchanged in the simulation (`VirtualHost`) and on real sockets (`SocketHost`). */
import { afterAll, beforeAll, describe, expect, expectTypeOf, it } from "vitest";
import type { Host, Protocol, ProtocolNode } from "../../../../sim/host.ts";
import type { VirtualHost } from "../../../../sim/node/virtual-host.ts";
import { SteppedClock } from "../../../../src/addons/sockets/transport/clock/stepped-clock.ts";
import { NoStreamsError, SocketHost } from "../../../../src/addons/sockets/transport/socket-host.ts";
import { openScenario } from "../../../../src/platform/node/scenario-file.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { builtInCatalogues } from "../../../../src/scenario/built-in-catalogues.ts";
import { type Temporary, temporaryFolder } from "../../../cli/temporary.ts";

type Protocols = typeof builtInCatalogues.protocols;
/** The host type that a protocol's factory accepts. */
type HostFor<P extends Pick<Protocol, "create">> = Parameters<P["create"]>[0];
/** The protocols that do not run on a host of this type. */
type ProtocolsRejecting<H> = {
  [Name in keyof Protocols]: H extends HostFor<ReturnType<Protocols[Name]["build"]>> ? never : Name;
}[keyof Protocols];
/** A protocol that requires more than the Host interface. */
type NeedsMoreThanHost = { create: (host: Host & { reboot(): void }) => ProtocolNode };

describe("the types of the socket host and the virtual host", () => {
  it("both implement Host", () => {
    expectTypeOf<SocketHost>().toExtend<Host>();
    expectTypeOf<VirtualHost>().toExtend<Host>();
    expectTypeOf<Omit<SocketHost, "clockUs">>().not.toExtend<Host>();
  });

  it("are both accepted by every protocol", () => {
    expectTypeOf<ProtocolsRejecting<SocketHost>>().toBeNever();
    expectTypeOf<ProtocolsRejecting<VirtualHost>>().toBeNever();
    expectTypeOf<ProtocolsRejecting<Omit<SocketHost, "clockUs">>>().not.toBeNever();
    expectTypeOf<SocketHost>().not.toExtend<HostFor<NeedsMoreThanHost>>();
  });
});

/** Every kind with its defaults. */
const SCENARIO = `title: One of each
seed: each
duration: 10 min
nodes: { count: 3 }
topology: { kind: line }
sensor: { kind: vibration }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols:
`;

describe("a host on real sockets", () => {
  let temporary: Temporary;
  beforeAll(() => {
    temporary = temporaryFolder();
  });
  afterAll(() => temporary.remove());

  it("transmits readings with every protocol that needs neither streams nor multi-hop datagrams", () => {
    // These need a sensor of questions or of windows.
    const kinds = Object.keys(builtInCatalogues.protocols).filter((kind) => !/^(asking|label-on-change)$/.test(kind));
    const needed: Record<string, string> = {
      deadband: "{ delta: 5 Hz }",
      resonance: "{ threshold: 0.35 }",
      inference: "{ machines: [node-1, gateway] }",
    };
    const settings = kinds.map(
      (kind) => `  ${kind}: ${needed[/deadband|prediction/.test(kind) ? "deadband" : kind.split("-")[0]] ?? ""}\n`,
    );
    const file = temporary.write("each.yaml", SCENARIO + settings.join(""));
    const opened = openScenario({ file, set: [], seed: undefined });
    if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
    const { protocols } = build(opened.scenario, opened.text);
    expect(protocols.map(({ kind }) => kind)).toEqual(kinds);
    // Multi-hop datagrams exist only in the simulation.
    const supported = protocols.filter(({ protocol }) => protocol.usesDatagrams === undefined);
    const transmitting = supported.filter(({ protocol }) => framesOf(protocol) > 0).map(({ kind }) => kind);
    expect(transmitting).toEqual(expect.arrayContaining(["send-all", "deadband", "resonance"]));
    // MQTT needs a TCP stream, which this host lacks, so it sends no frames.
    expect(transmitting).toEqual(supported.map(({ kind }) => kind).filter((kind) => !kind.startsWith("mqtt")));
  });
});

/** The number of frames that a node sends in a minute of alternating readings, on a host without streams. */
function framesOf(protocol: Protocol): number {
  const clock = new SteppedClock({ epochMs: 0, driftPpm: 20 });
  const failures: unknown[] = [];
  let frames = 0;
  const links = {
    send: () => {
      frames++;
      return "sent" as const;
    },
  };
  const host = new SocketHost({
    name: "node-1",
    clock,
    random: () => 0.25,
    mesh: { links, neighbours: [0, 2], nextHopToGateway: 0 },
    gateway: "none",
    failed: (error) => failures.push(error),
  });
  host.run(protocol.create(host));
  for (let second = 1; second <= 60; second++) {
    clock.stepTo(second * 1_000_000);
    const block = { firstOrdinal: second, values: Float64Array.of(second % 2 ? 70 : 30), labels: new Uint8Array(1) };
    host.dispatch((node) => node.onSample(block, 0, clock.localUs()));
  }
  expect(failures.filter((error) => !(error instanceof NoStreamsError))).toEqual([]);
  return frames;
}
