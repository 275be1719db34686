/** fast-check generators of scenarios, derived from the settings description, with optional settings omitted at random. */
import * as fc from "fast-check";
import type { List, Numeric, Parameter, Parameters, Quantity, Variant } from "../../models/base/parameters.ts";
import { scenarioDescription } from "../../src/scenario/description.ts";
import { printQuantity } from "../../src/scenario/quantity.ts";
import { unitsOf } from "../../src/scenario/units.ts";
import { withAnswers } from "./support.ts";

/** A valid value for a setting, as written in a file. Sensor values are in Hz. */
export function written(parameter: Parameter): fc.Arbitrary<unknown> {
  switch (parameter.type) {
    case "quantity":
      return quantity(parameter).map((value) => printQuantity(parameter.dimension, value, "Hz"));
    case "number":
      return number(parameter);
    case "integer":
      return integer(parameter);
    case "boolean":
      return fc.boolean();
    case "text":
      return fc.string({ minLength: 1, maxLength: 20 });
    case "file":
      return fc.stringMatching(/^[a-z]{1,8}\.csv$/);
    case "choice":
      return fc.constantFrom(...parameter.options);
    case "interval":
      return pair(parameter.of, parameter.strict === true);
    case "list":
      return fc.array(written(parameter.of), lengthsOf(parameter));
    case "named-changes":
      return fc.dictionary(fc.stringMatching(/^[a-z]{1,9}$/), fc.constant({ "nodes.bootSpread": "1 s" }), {
        minKeys: 1,
        maxKeys: 3,
      });
    case "by-node":
      return fc.dictionary(fc.stringMatching(/^[a-z][a-z0-9-]{0,9}$/), written(parameter.of), { maxKeys: 3 });
    case "one-of":
      return fc.oneof(...parameter.options.map(written));
    case "group":
      return members(parameter.members);
    case "variant":
      return variant(parameter);
  }
}

function variant({ catalogue }: Variant): fc.Arbitrary<object> {
  const kinds = Object.entries(catalogue) as [string, { parameters: Parameters }][];
  return fc.oneof(
    ...kinds.map(([kind, { parameters }]) => members(parameters).map((settings) => ({ kind, ...settings }))),
  );
}

/** All required members and some optional ones. */
function members(parameters: Parameters): fc.Arbitrary<{ [name: string]: unknown }> {
  // Modules and fragments would have to be on the disk.
  const { boardFrom: _, include: _include, ...others } = parameters;
  // Only a stored scenario has an encoder's deadband.
  if (others.levels !== undefined) delete others.deadband;
  // Loading draws all of the published samples, to derive their range.
  if (others.samples?.type === "integer") others.samples = { ...others.samples, maximum: 12_000 };
  const entries = Object.entries(others).map(([name, parameter]) => {
    const value = written(parameter).map((one) => ({ [name]: one }));
    return mayBeLeftOut(parameter) ? fc.oneof({ weight: 2, arbitrary: fc.constant({}) }, value) : value;
  });
  return fc.tuple(...entries).map((parts) => Object.assign({}, ...parts));
}

function mayBeLeftOut(parameter: Parameter): boolean {
  if (parameter.optional || ("default" in parameter && parameter.default !== undefined)) return true;
  return parameter.type === "group" && Object.values(parameter.members as Parameters).every(mayBeLeftOut);
}

function quantity(parameter: Quantity): fc.Arbitrary<number> {
  const { minimum, maximum, whole } = unitsOf(parameter.dimension);
  const bounds = { minimum, maximum: Math.min(maximum, 1e9), ...definedBounds(parameter) };
  return whole ? integer(bounds) : number(bounds);
}

function definedBounds({ minimum, exclusiveMinimum, maximum }: Quantity | Numeric) {
  return {
    ...(minimum !== undefined && { minimum }),
    ...(exclusiveMinimum !== undefined && { exclusiveMinimum }),
    ...(maximum !== undefined && { maximum }),
  };
}

type Bounds = Pick<Numeric, "minimum" | "exclusiveMinimum" | "maximum">;

function number({ minimum = -1e6, exclusiveMinimum, maximum = 1e6 }: Bounds): fc.Arbitrary<number> {
  const min = exclusiveMinimum ?? minimum;
  const minExcluded = exclusiveMinimum !== undefined;
  return fc.double({ min, max: Math.max(maximum, min), minExcluded, noNaN: true }).map((value) => value + 0);
}

function integer({ minimum = -1e6, exclusiveMinimum, maximum = 1e6 }: Bounds): fc.Arbitrary<number> {
  const min = exclusiveMinimum === undefined ? minimum : exclusiveMinimum + 1;
  return fc.maxSafeInteger().map((n) => min + (Math.abs(n) % (Math.max(maximum, min) - min + 1)));
}

function pair(of: Quantity | Numeric, strict: boolean): fc.Arbitrary<unknown> {
  const value = of.type === "quantity" ? quantity(of) : of.type === "integer" ? integer(of) : number(of);
  const print = (n: number) => (of.type === "quantity" ? printQuantity(of.dimension, n, "Hz") : n);
  return fc
    .tuple(value, value)
    .filter(([a, b]) => !strict || a !== b)
    .map(([a, b]) => [print(Math.min(a, b)), print(Math.max(a, b))]);
}

/** Valid scenarios, with either a topology or a placement. */
export function scenarios(): fc.Arbitrary<Scenario> {
  const {
    topology: _topology,
    radio: _radio,
    channel: _channel,
    plannedChannel: _planned,
    // It needs a site with readings, a radio and an encoder that suit it.
    compare: _compare,
    ...settings
  } = scenarioDescription.settings;
  const protocols = fc.dictionary(fc.stringMatching(/^[a-z][a-z0-9-]{0,9}$/), written(scenarioDescription.protocol), {
    minKeys: 1,
    maxKeys: 3,
  });
  return fc
    .record({ described: members(settings as Parameters), place: fc.oneof(onGraph(), inField()), protocols })
    .map(({ described, place, protocols }) => withAnswers(withoutLogs(makeValid({ ...described, protocols }, place))));
}

/**
 * The rules would read a log of numbers, and the generated names are those of no files. They would also refuse the unit of a sensor value
 * beside texts. So such a scenario is taken as it is stated.
 */
function withoutLogs(scenario: Scenario): Scenario {
  return /"kind":"(csv|quantities|text)"/.test(JSON.stringify(scenario)) ? { ...scenario, resolved: true } : scenario;
}

type Scenario = { [key: string]: unknown };

/** The topology or placement, with its radio and channel. */
interface Place {
  readonly placement?: unknown;
  /** Settings of the scenario itself. */
  readonly settings: Scenario;
}

function onGraph(): fc.Arbitrary<Place> {
  const { topology } = scenarioDescription.settings;
  const required = written(topology).map((one) => ({ topology: one }));
  return fc.tuple(required, radioOf("link")).map((parts) => ({ settings: Object.assign({}, ...parts) }));
}

function inField(): fc.Arbitrary<Place> {
  const { nodes, channel } = scenarioDescription.settings;
  const channels = fc.oneof(
    fc.constant({}),
    fc.constant({ channel: null }),
    ...["channel", "plannedChannel"].map((key) => wrapped(key, written(channel))),
  );
  return fc.tuple(written(nodes.members.placement), radioOf("ieee802154"), channels).map(([placement, ...parts]) => ({
    placement,
    settings: Object.assign({}, ...parts),
  }));
}

/** A matching radio: omitted, empty, a bare kind, or settings with or without a kind. */
function radioOf(kind: "link" | "ieee802154"): fc.Arbitrary<Scenario> {
  const settings = members(scenarioDescription.settings.radio.catalogue[kind].parameters as Parameters);
  const withKind = settings.map((one) => ({ kind, ...one }));
  const forms = fc.oneof(fc.constantFrom<unknown>(kind, null, {}), settings, withKind, withKind);
  return fc.oneof(fc.constant({}), wrapped("radio", forms), wrapped("radio", forms));
}

function wrapped(key: string, value: fc.Arbitrary<unknown>): fc.Arbitrary<Scenario> {
  return value.map((one) => ({ [key]: one }));
}

/** Enforces the constraints between settings that independent generation can violate. */
function makeValid(scenario: Scenario, { placement, settings }: Place): Scenario {
  const { placement: _drawn, ...nodes } = { ...(scenario.nodes as Scenario | undefined) };
  // An empty list of gatewayNodes would mean none.
  if (nodes.gateways === 0 || JSON.stringify([settings, placement]).includes('"gatewayNodes":[]')) nodes.gateways = 1;
  if (nodes.prefix !== undefined) nodes.prefix = "machine";
  if (nodes.count !== undefined) nodes.count = 1_000_000;
  if (placement !== undefined) nodes.placement = placement;
  // A scenario has either sensors or traffic.
  const withoutTraffic = ({ traffic: _, ...others }: Scenario) => others;
  if (Array.isArray(nodes.groups))
    nodes.groups = nodes.groups.map((group, i) => ({
      ...withoutTraffic(group),
      ...("name" in group && { name: `group-${i}` }),
    }));
  const valid: Scenario = { ...withoutTraffic(scenario), ...settings, nodes };
  // A title is neither blank nor that of another protocol.
  const entries = Object.entries(scenario.protocols as { [name: string]: Scenario });
  valid.protocols = Object.fromEntries(
    entries.map(([name, entry]) => [name, { ...entry, ...("title" in entry && { title: `Row ${name}` }) }]),
  );
  // Most protocols need one.
  const { kind = "none" } = { ...(scenario.sensor as { kind?: string } | undefined) };
  if (kind === "none") valid.sensor = { kind: "vibration" };
  if (scenario.epoch !== undefined) valid.epoch = "2027-02-03T04:05:06Z";
  const audience = scenario.audience;
  const withRule = (limits: object) => ("alarm" in limits ? { ...limits, alarm: { above: "60 Hz" } } : limits);
  if (Array.isArray(scenario.otherSensors))
    valid.otherSensors = scenario.otherSensors.map(({ unit: _, ...own }, i) => withRule({ ...own, name: `other${i}` }));
  if (typeof audience === "object" && audience !== null) {
    const { perNode } = audience as { perNode?: object[] };
    valid.audience = { ...withRule(audience), ...(perNode && { perNode: perNode.map(withRule) }) };
  }
  return valid;
}

/** Keeps lists short. Thousands of entries would make a file of a megabyte, which takes seconds to parse. */
function lengthsOf({ minimumLength = 0, maximumLength = Math.max(minimumLength, 3) }: List) {
  return { minLength: minimumLength, maxLength: Math.max(minimumLength, Math.min(maximumLength, 50)) };
}
