/** The `send-all` and `deadband` baselines, and the settings and builder shared by all protocols that send plain values. */
import { describe, type Values } from "../../base/parameters.ts";
import type { PlainData, Protocol, Work } from "../../host.ts";
import { checkForward, floodParameters, heartbeatUs, identityReader } from "../mesh/flood-parameters.ts";
import { MessageIdTable } from "../mesh/identity-numbers.ts";
import type { ProtocolContext } from "../mesh/protocol-model.ts";
import { rateLimitSettings } from "../mesh/report-pace.ts";
import { ROUTE_PARAMETER, resolveRoute, routeNote } from "../mesh/route.ts";
import type { Batch } from "./batch.ts";
import { withAlarmCheckWork } from "./report-rule.ts";
import { scalarBytes, scalarCodec } from "./scalar-message.ts";
import { BATCH_READINGS_MAX, ScalarNode, type ScalarState } from "./scalar-node.ts";
import type { ScalarRule } from "./scalar-rule.ts";

export const scalarParameters = describe({
  route: ROUTE_PARAMETER,
  ...floodParameters,
});

export type ScalarSettings = Values<typeof scalarParameters>;

/** By default each changed reading is sent at once. */
interface ScalarProtocolOptions {
  readonly batch?: Batch;
  readonly reports?: "changes" | "samples";
  /** Whether messages include the slope. */
  readonly saysChange?: boolean;
}

/**
 * Builds a protocol of {@link ScalarNode}s.
 * @param rule creates a node's report rule, optionally from its snapshot
 * @param sampleWork cost of evaluating one sample
 */
export function buildScalarProtocol(
  settings: ScalarSettings,
  rule: (state?: PlainData) => ScalarRule,
  sampleWork: Work,
  context: ProtocolContext,
  { batch = "off", reports = "changes", saysChange = false }: ScalarProtocolOptions = {},
): Protocol {
  const route = resolveRoute(settings.route, context);
  checkForward(route, settings, context);
  const pace = rateLimitSettings(context, reports);
  const network = {
    ...settings,
    heartbeatUs: heartbeatUs(settings, context),
    route,
    rule,
    pace,
    batchUs: batch === "off" ? undefined : batch,
    identities: new MessageIdTable(),
  };
  return {
    sampleWork: withAlarmCheckWork(sampleWork, batch !== "off" || pace.apartUs > 0, context),
    ...identityReader(scalarCodec, route, settings),
    messageBytesOf: (node) => scalarBytes(node, saysChange, batch === "off" ? 0 : BATCH_READINGS_MAX - 1),
    create: (host) => new ScalarNode(host, network),
    restore: (host, state) => new ScalarNode(host, network, state as ScalarState),
  };
}

/** Describes the chosen route for the user. */
export function scalarNotes(settings: ScalarSettings, context: ProtocolContext): string[] {
  return [routeNote("Values", settings, context)];
}
