/**
 * Energy invariant: the charge a battery lost equals the charge its node drew. The latter is recomputed from observed uptime and airtime,
 * times the board's currents. Processor, peripheral and listening charge are taken as reported; an always-on receiver must be listening
 * whenever it is not transmitting.
 */
import { US_PER_S } from "../../../sim/base/units.ts";
import { nodeCurrents, POWER_STATE, type PowerState, transmitCurrentA } from "../../../sim/energy/ledger.ts";
import type { Protocol } from "../../../sim/host.ts";
import { selectProcessors } from "../../../sim/node/processor.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { Violations } from "./violation.ts";

const RADIO_STATES = [POWER_STATE.listen, POWER_STATE.sample, POWER_STATE.transmit] as const;
/**
 * Rounding tolerance (depletion is rounded to 1 µs): relative to battery capacity, and absolute in C. One frame draws 100 times as much.
 */
const ROUNDING = 1e-10;
const ROUNDING_C = 1e-7;

/** A duty-cycled radio accounts for up to this much listening time late, s. Our choice: the longest sample window. */
const DEFERRED_LISTEN_S = 0.03;

interface NodeActivity {
  upSinceUs: number;
  /** Uptime before the latest shutdown, µs. */
  upUs: number;
  /** Start and end of the last frame. */
  startUs: number;
  endUs: number;
  /** Its current saving relative to full power, A. */
  lessA: number;
  /** Airtime of earlier frames, µs, and charge saved by reduced power, C. */
  airUs: number;
  savedC: number;
  /** Allowance for deferred accounting, C. */
  owedC: number;
}

export class EnergyChecker implements Observer {
  readonly #violations: Violations;
  readonly #protocol: Protocol;
  #world: World | undefined;
  #activity: NodeActivity[] = [];
  /** Baseline current of a running node, and the extra current while transmitting, A. */
  #floorA: readonly number[] = [];
  #sendingA: readonly number[] = [];

  constructor(protocol: Protocol, violations: Violations) {
    this.#protocol = protocol;
    this.#violations = violations;
  }

  /** Call before the first event. */
  begin(world: World): void {
    const { nodes, medium } = world.spec;
    this.#world = world;
    this.#activity = nodes.map(({ board }, node) => {
      const owedC = world.medium.isAlwaysOn(node) ? 0 : DEFERRED_LISTEN_S * nodeCurrents(board, medium.kind).receiveA;
      return { upSinceUs: Number.NaN, upUs: 0, startUs: 0, endUs: 0, lessA: 0, airUs: 0, savedC: 0, owedC };
    });
    const processors = selectProcessors(nodes, this.#protocol.sampleWork);
    this.#floorA = nodes.map(({ board }, node) => board.sleepA + processors[node].sleepA);
    this.#sendingA = nodes.map(
      ({ board }) => transmitCurrentA(nodeCurrents(board, medium.kind), medium.transmitPowerDbm) - board.sleepA,
    );
  }

  booted(node: number, atUs: number): void {
    this.#activity[node].upSinceUs = atUs;
  }

  died(node: number, atUs: number): void {
    const seen = this.#activity[node];
    seen.upUs += atUs - seen.upSinceUs;
    seen.upSinceUs = Number.NaN;
    seen.endUs = Math.min(seen.endUs, atUs);
    this.#check(node, atUs);
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number): void {
    const seen = this.#activity[node];
    seen.airUs += seen.endUs - seen.startUs;
    seen.savedC += ((seen.endUs - seen.startUs) * seen.lessA) / US_PER_S;
    seen.lessA = this.#world!.ledger.lessToSendA(node);
    seen.startUs = startUs;
    seen.endUs = startUs + (this.#world!.medium.sendsForFree === true ? 0 : airtimeUs);
    this.#check(node, startUs);
  }

  copiesOnAir(node: number, startUs: number, _copies: number, airtimeUs: number, atUs: number): void {
    const seen = this.#activity[node];
    seen.airUs += airtimeUs;
    // The battery was also charged for the gaps between copies, and is credited gradually.
    const gapsUs = atUs - startUs - (seen.endUs - seen.startUs) - airtimeUs;
    seen.owedC = Math.max(seen.owedC, (gapsUs * this.#sendingA[node]) / US_PER_S);
  }

  frameOutcome(receiver: number, _transmitter: number, atUs: number): void {
    this.#check(receiver, atUs);
  }

  noted(node: number, _fact: unknown, atUs: number): void {
    this.#check(node, atUs);
  }

  checkAll(world: World): void {
    for (let node = 0; node < this.#activity.length; node++) this.#check(node, world.kernel.nowUs);
  }

  #check(node: number, atUs: number): void {
    const world = this.#world!;
    // A battery is settled only after boot, and frame copies are reported only after the last one.
    if (atUs === this.#activity[node].upSinceUs || world.ledger.radio(node) === POWER_STATE.transmit) return;
    this.#checkRadioTime(world, node, atUs);
    const { battery } = world.spec.nodes[node];
    const drawnC = this.#drawnC(world, node, atUs);
    const lostC = battery === undefined ? world.chargeC(node, atUs) : this.#lostC(world, node, atUs);
    const differenceC = Math.abs(lostC - drawnC);
    const roundingC = ROUNDING_C + ROUNDING * (battery?.capacityC ?? drawnC);
    if (differenceC <= roundingC + this.#activity[node].owedC) return;
    const [lost, drew] = [lostC, drawnC].map((chargeC) => `${Number((chargeC * 1000).toPrecision(9))} mC`);
    this.#violations.add("energy", node, atUs, () =>
      battery === undefined ? `was billed ${lost} and drew ${drew}` : `drew ${drew}, and its battery lost ${lost}`,
    );
  }

  /** Radio state times must not exceed the uptime; for an always-on radio they must equal it. */
  #checkRadioTime({ ledger, medium, spec }: World, node: number, atUs: number): void {
    const upUs = this.#upUs(node, atUs);
    const onUs = RADIO_STATES.reduce((sum, state) => sum + ledger.residency(node, state, atUs), 0);
    const isRested = this.#protocol.firmware?.sleepOf(spec.nodes[node].name) === "deep";
    const isAlwaysOn = medium.isAlwaysOn(node) && medium.sleepsUnasked?.(node) !== true && !isRested;
    if (isAlwaysOn ? onUs === upUs : onUs <= upUs) return;
    const what = () => `was up for ${upUs / US_PER_S} s, and paid for its radio for ${onUs / US_PER_S} s`;
    this.#violations.add("energy", node, atUs, what);
  }

  /** Charge that the battery delivered to its node. */
  #lostC({ spec, mortality }: World, node: number, atUs: number): number {
    const { capacityC, leakA } = spec.nodes[node].battery!;
    const leakedC = (leakA * this.#upUs(node, atUs)) / US_PER_S;
    return capacityC - mortality.remainingC(node)! + mortality.harvestedC(node) - leakedC;
  }

  #drawnC(world: World, node: number, atUs: number): number {
    const { startUs, endUs, airUs, lessA, savedC } = this.#activity[node];
    const lastUs = Math.max(0, Math.min(endUs, atUs) - startUs);
    const sentUs = airUs + lastUs;
    const of = (state: PowerState) => world.stateChargeC(node, state, atUs);
    const seenC = (this.#upUs(node, atUs) * this.#floorA[node] + sentUs * this.#sendingA[node]) / US_PER_S;
    return (
      seenC -
      savedC -
      (lastUs * lessA) / US_PER_S +
      of(POWER_STATE.cpu) +
      of(POWER_STATE.listen) +
      of(POWER_STATE.sample) +
      world.partsChargeC(node)
    );
  }

  #upUs(node: number, atUs: number): number {
    const { upSinceUs, upUs } = this.#activity[node];
    return Number.isNaN(upSinceUs) ? upUs : upUs + atUs - upSinceUs;
  }
}
