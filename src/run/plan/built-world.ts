/** What `setup/world.ts` makes of a scenario, for the checks, the recorders and the diagnoses to read. */

import type { Diagnostic } from "../../../models/base/diagnostics/diagnostic.ts";
import type { WindowLabels } from "../../../models/base/signal-windows.ts";
import type { EncoderContext } from "../../../models/encoder/encoder-model.ts";
import type { Position } from "../../../models/placement/placement.ts";
import type { Medium } from "../../../sim/net/medium.ts";
import type { ProtocolContext } from "../../../sim/protocol/framework/protocol-model.ts";
import type { NodeSpec, WorldSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import type { DrawnFault } from "../site/drawn-fault.ts";
import type { RecoveryPlan } from "../site/faults.ts";
import type { NetworkPlan } from "../site/link-network.ts";
import type { GroupRole, NamedGroups } from "../site/node-groups.ts";
import type { SampledValues } from "../site/sampled-values.ts";
import type { SiteNames } from "../site/site-names.ts";
import type { AssignedTracks } from "../site/track-site.ts";
import type { EvaluationSetup } from "./evaluation-setup.ts";
import type { LifePlan } from "./life-plan.ts";
import type { LifeStage } from "./steady-plan.ts";

/** A scenario's network with everything that protocols and results need. Independent of the protocols. */
export interface BuiltWorld
  extends Pick<NetworkPlan, "givenLinks" | "isFullyMeasured">,
    Pick<SiteNames, "statedRoles"> {
  readonly world: WorldSpec;
  /** For each quantity whose test alarms have a run of their own, the nodes with them. */
  readonly testedNodes?: readonly (readonly NodeSpec[])[] | undefined;
  /** The medium of `world`, before a protocol changes it. */
  readonly medium: Medium;
  /** Present with `lifetime: followed`. */
  readonly life?: LifePlan;
  /** Present if currents come from further runs, since faults strike this one at fixed times. */
  readonly steady?: readonly LifeStage[] | undefined;
  /** The injected faults as drawn, if any. */
  readonly faults?: readonly DrawnFault[];
  /** Present if a fault ends in the measured time. */
  readonly recovery?: RecoveryPlan | undefined;
  /** Limits for checked runs. */
  readonly check?: Settings["check"];
  /** Each node's subscriber index, or −1. */
  readonly members: Int32Array;
  /** Set if commands have their own metrics. Their senders are the nodes with `destinations`. */
  readonly separatesCommands?: true;
  /** Evaluation rules and the subscribers evaluated. */
  readonly audience: EvaluationSetup;
  /** Each node's role, if groups are defined by role. */
  readonly roles: readonly (GroupRole | undefined)[] | undefined;
  readonly groups: NamedGroups;
  /** `undefined` with a topology. */
  readonly positions: readonly Position[] | undefined;
  /** The height of a storey, if the site has floors. */
  readonly floorHeightM: number | undefined;
  readonly trackFiles: readonly AssignedTracks[];
  /** Whether the sensor's series ends by itself. */
  readonly hasFiniteSeries: boolean;
  readonly diagnostics: readonly Diagnostic[];
  /** Modelling assumptions of the sensor and nodes. */
  readonly assumptions: readonly string[];
  /** The protocol build context; each protocol adds its encoder. */
  readonly context: Omit<ProtocolContext, "encoder"> & Required<Pick<ProtocolContext, "remedies">>;
  /** The true states of the sensor's windows, for evaluation only. */
  readonly signalLabels?: WindowLabels | undefined;
  /** The encoder build context. */
  readonly encoding: EncoderContext;
  /** The sampled values, or a subset; computed on first use. */
  readonly sampled: () => SampledValues;
}
