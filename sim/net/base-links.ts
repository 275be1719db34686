/** Base class of the link layers for abstract links, whose receivers are always on. */

import { POWER_STATE } from "../energy/ledger.ts";
import type { Address } from "../host.ts";
import type { FrameDetails } from "./frame-details.ts";
import { LinkSampler } from "./link-sampler.ts";
import type { LinkMediumSpec } from "./link-spec.ts";
import type { LinkLayerParts } from "./medium.ts";

export abstract class BaseLinks {
  readonly mtuBytes = Number.POSITIVE_INFINITY;
  reportedSlot = 0;
  protected reportedAttempt = 1;
  protected readonly spec: LinkMediumSpec;
  readonly parts: LinkLayerParts;
  protected readonly random: LinkSampler;

  constructor(spec: LinkMediumSpec, parts: LinkLayerParts) {
    this.spec = spec;
    this.parts = parts;
    this.random = new LinkSampler(spec, parts.kernel, parts.seed, parts.nodeKeys, parts.faults);
  }

  neighbours(node: number): readonly Address[] {
    return this.spec.graph.neighbours[node];
  }

  /** 0 where frames take no time, or where a network card's power is included in its machine's. */
  receivingUs(_node: number): number {
    return 0;
  }

  describeFrame(): FrameDetails {
    return { encapsulation: "ip", attempt: this.reportedAttempt };
  }

  reseed(seed: string): void {
    this.random.reseed(seed);
  }

  nodeUp(node: number): void {
    this.parts.ledger.setRadio(node, POWER_STATE.listen, this.parts.kernel.nowUs);
  }
}
