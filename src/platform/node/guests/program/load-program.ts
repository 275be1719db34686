/** Runs bundled Node.js programs as the nodes of a protocol. */
import vm from "node:vm";
import { guestProtocol, IDLE_NODE } from "../../../../../sim/guest/guest-protocol.ts";
import { NO_SAMPLE, type Protocol, type ProtocolNode, recordProblem } from "../../../../../sim/host.ts";
import type { Workload } from "../../../../../sim/protocol/custom/workload-codec.ts";
import { ipOf } from "./addresses.ts";
import type { ProgramBundle } from "./bundle-format.ts";
import { installGlobals, timeOfDayMs } from "./globals.ts";
import { createModules, createProcess, refuse } from "./modules.ts";
import type { NodeApi, Sample } from "./node-api.ts";
import { current, host, Process } from "./process.ts";
import { Realm } from "./realm.ts";
import { BUNDLE_NAME } from "./stacks.ts";

type Environment = { readonly [name: string]: string };
type Sensor = { latest?: Sample; readonly listeners: ((sample: Sample) => void)[] };

const scripts = new WeakMap<ProgramBundle, vm.Script>();

/** A protocol whose nodes run `node`, and whose gateways run `gateway` if there is one. `env` becomes `process.env`. */
export function loadProgram(
  { node, gateway = node }: { readonly node: ProgramBundle; readonly gateway?: ProgramBundle | undefined },
  { env = {}, workload }: { readonly env?: Environment | undefined; readonly workload?: Workload } = {},
): Protocol {
  return guestProtocol({ usesSockets: true, hasNoSnapshots: true, workload }, () => {
    const createNode = createRuntime(env);
    return { create: (own) => createNode(own, own.isGateway ? gateway : node) };
  });
}

/** Creates the realm of one world, and returns the factory of its nodes. */
function createRuntime(env: Environment): (own: Process["host"], bundle: ProgramBundle) => ProtocolNode {
  const realm = new Realm();
  installGlobals(realm);
  const { modules, Emitter, net, dgram } = createModules(realm);
  const sharedExports = new Map<string, unknown>();
  const share = (key: string, module: { exports: unknown }, evaluate: () => void) => {
    if (sharedExports.has(key)) module.exports = sharedExports.get(key);
    else evaluate();
    sharedExports.set(key, module.exports);
  };
  const exit = (code: unknown = 0) => {
    if (code !== 0) current.crash(new realm.global.Error(`process.exit(${code})`));
    else net.closeAll();
    for (const timer of current.timers.values()) timer.close();
    current.hasEnded = true;
    host(); // unwinds the stack
  };
  const boot = ({ bundle, globals }: Process, sensor: Sensor) => {
    const source = () => `(async function (__require, __shared) {\n${bundle.code}\n})`;
    if (!scripts.has(bundle)) scripts.set(bundle, new vm.Script(source(), { filename: BUNDLE_NAME }));
    globals.process = createProcess(Emitter, env, exit);
    const requireModule = (specifier: string) => {
      const name = specifier.replace(/^node:/, "");
      if (name === "resonance-sim/node") return createNodeApi(sensor);
      if (name === "process" || name === "console") return realm.global[name];
      return Object.hasOwn(modules, name) ? modules[name] : refuse(name);
    };
    scripts.get(bundle)!.runInContext(realm.global)(requireModule, share);
  };
  return (own, bundle) => {
    const program = new Process(own, realm, bundle);
    const sensor: Sensor = { listeners: [] };
    return {
      ...IDLE_NODE,
      start: () =>
        program.turn(() => {
          if (program.globals.process === undefined) return boot(program, sensor);
          for (const timer of program.timers.values()) timer.refresh();
          net.wake();
        }),
      scanSamples: (_, from) => from,
      onSample: ({ values, firstOrdinal }, index, takenAtUs) =>
        program.turn(() => {
          // A timestamp identifies its sample, so it advances even if the clock is set back.
          const timestampMs = Math.max(timeOfDayMs(takenAtUs), (sensor.latest?.timestampMs ?? -1) + 1);
          const sample = { value: values[index], timestampMs, ordinal: firstOrdinal + index };
          sensor.latest = Object.freeze(sample);
          for (const listener of [...sensor.listeners]) listener(sample);
        }),
      onTimer: (timer) => program.turn(() => program.timers.get(timer)?.fire()),
      onStreamOpen: (stream, isIncoming) => program.turn(() => net.opened(stream, isIncoming)),
      onStreamData: (stream, bytes) => program.turn(() => net.data(stream, bytes)),
      onStreamWritable: (stream) => program.turn(() => net.writable(stream)),
      onStreamClosed: (stream, why) => program.turn(() => net.closed(stream, why)),
      onDatagram: (bytes, from, ports) => program.turn(() => dgram.receive(bytes, from, ports!)),
    };
  };
}

/** `resonance-sim/node` for the running program. */
function createNodeApi(sensor: Sensor): NodeApi {
  const { name, isGateway, address, gateway, codec } = host();
  const isCount = (value: number) => Number.isSafeInteger(value) && value >= 0;
  const demand = (isMet: boolean, message: string) => {
    if (!isMet) throw new TypeError(message);
  };
  return {
    ...{ name, isGateway, address: ipOf(address), gateway: ipOf(gateway) },
    neighbours: () => host().neighbours().map(ipOf),
    onSample: (listener) => void sensor.listeners.push(listener),
    position: () => host().position(),
    batteryLeft: () => host().batteryLeft(),
    codec,
    NO_SAMPLE,
    published(sample: Sample | typeof NO_SAMPLE, timestampMs = (sample as Sample)?.timestampMs) {
      const ordinal = sample === NO_SAMPLE ? NO_SAMPLE : sample?.ordinal;
      const isValid = sample === NO_SAMPLE || (isCount(ordinal) && ordinal <= (sensor.latest?.ordinal ?? -1));
      const expected = "published() takes a sample of this node or NO_SAMPLE, and a timestamp in whole ms";
      demand(isValid && isCount(timestampMs), expected);
      host().published(ordinal, timestampMs);
    },
    record(metric, value) {
      const problem = recordProblem(metric, value);
      demand(problem === undefined, `record() ${problem}`);
      host().record(metric, value);
    },
    deliver(origin, timestampMs, value) {
      const isValid = typeof origin === "string" && isCount(timestampMs) && typeof value === "number";
      demand(isValid, "deliver() takes a node's name, a timestamp in whole ms and a number");
      host().deliver(origin, timestampMs, value, 0);
    },
    storage: {
      get: (key) => host().load(String(key)) && Buffer.from(host().load(String(key))!).toString(),
      set: (key, value) => demand(host().store(String(key), Buffer.from(value)), "The node's storage is full"),
      delete: (key) => void host().store(String(key), undefined),
    },
    always: (property, condition) => host().always(property, Boolean(condition)),
    sometimes: (property, condition) => host().sometimes(property, Boolean(condition)),
  };
}
