/**
 * Energy invariant: the charge a battery lost equals the charge its node drew. The latter is recomputed from observed
 * uptime and airtime, times the board's currents. Processor, peripheral and listening charge are taken as reported; an
 * always-on receiver must be listening whenever it is not transmitting.
 */

import { sumBy } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { createFullState } from "../../../models/battery/battery.ts";
import { nodeCurrents, POWER_STATE, type PowerState, transmitCurrentA } from "../../../sim/energy/ledger.ts";
import type { Protocol } from "../../../sim/host.ts";
import { hostProcessors } from "../../../sim/node/processor.ts";
import type { Observer } from "../../../sim/observer.ts";
import { nodePowerDbm } from "../../../sim/radio/medium-factory.ts";
import type { World } from "../../../sim/world.ts";
import type { Violations } from "./violation.ts";

const RADIO_STATES = [POWER_STATE.listen, POWER_STATE.sample, POWER_STATE.transmit] as const;
/** Rounding tolerance: relative to battery capacity, and absolute in C. One frame draws 100 times as much. */
const ROUNDING = 1e-10;
const ROUNDING_C = 1e-7;

/** A duty-cycled radio accounts for up to this much listening time late, s. Our choice: the longest sample window. */
const DEFERRED_LISTEN_S = 0.03;

interface NodeActivity {
  upSinceUs: number;
  /** Uptime before the latest shutdown, µs. */
  upUs: number;
  shutdowns: number;
  /** Start and end of the last frame. */
  startUs: number;
  endUs: number;
  /** Its current saving relative to full power, A. */
  savingA: number;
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
  #baselineA: readonly number[] = [];
  #txExtraA: readonly number[] = [];

  constructor(protocol: Protocol, violations: Violations) {
    this.#protocol = protocol;
    this.#violations = violations;
  }

  /** Call before the first event. */
  begin(world: World): void {
    const { nodes, medium } = world.spec;
    this.#world = world;
    this.#activity = nodes.map(({ board }, node) => {
      const deferredC = world.medium.isAlwaysOn(node)
        ? 0
        : DEFERRED_LISTEN_S * nodeCurrents(board, medium.kind).receiveA;
      return {
        upSinceUs: Number.NaN,
        upUs: 0,
        shutdowns: 0,
        startUs: 0,
        endUs: 0,
        savingA: 0,
        airUs: 0,
        savedC: 0,
        owedC: deferredC,
      };
    });
    const processors = hostProcessors(nodes);
    this.#baselineA = nodes.map(({ board }, node) => board.sleepA + processors[node].sleepA);
    this.#txExtraA = nodes.map(
      ({ board }, node) =>
        transmitCurrentA(nodeCurrents(board, medium.kind), nodePowerDbm(medium, node)) - board.sleepA,
    );
  }

  booted(node: number, atUs: number): void {
    this.#activity[node].upSinceUs = atUs;
  }

  died(node: number, atUs: number): void {
    const activity = this.#activity[node];
    activity.upUs += atUs - activity.upSinceUs;
    activity.upSinceUs = Number.NaN;
    activity.shutdowns++;
    activity.endUs = Math.min(activity.endUs, atUs);
    this.#check(node, atUs);
  }

  frameOnAir(node: number, startUs: number, airtimeUs: number): void {
    const activity = this.#activity[node];
    activity.airUs += activity.endUs - activity.startUs;
    activity.savedC += ((activity.endUs - activity.startUs) * activity.savingA) / US_PER_S;
    activity.savingA = this.#world!.ledger.lessToSendA(node);
    activity.startUs = startUs;
    activity.endUs = startUs + (this.#world!.medium.sendsForFree === true ? 0 : airtimeUs);
    this.#check(node, startUs);
  }

  copiesOnAir(node: number, startUs: number, _copies: number, airtimeUs: number, atUs: number): void {
    const activity = this.#activity[node];
    activity.airUs += airtimeUs;
    // The battery was also charged for the gaps between copies, and is credited gradually.
    const gapsUs = atUs - startUs - (activity.endUs - activity.startUs) - airtimeUs;
    activity.owedC = Math.max(activity.owedC, (gapsUs * this.#txExtraA[node]) / US_PER_S);
  }

  frameOutcome(receiver: number, _transmitter: number, atUs: number): void {
    this.#check(receiver, atUs);
  }

  noted(node: number, _fact: unknown, atUs: number): void {
    this.#check(node, atUs);
  }

  checkAll(world: World): void {
    for (let node = 0; node < this.#activity.length; node++) {
      this.#check(node, world.kernel.nowUs);
      this.#checkDowntime(world, node);
    }
  }

  /** From its boot time on, a node is either billed as up, or has a logged reason to be down. */
  #checkDowntime({ spec, ledger, power, kernel: { nowUs } }: World, node: number): void {
    const sinceBootUs = Math.max(0, nowUs - spec.nodes[node].bootUs);
    const unbilledUs = sinceBootUs - ledger.residency(node, POWER_STATE.sleep, nowUs);
    const loggedUs = power.downtimeUs(node, nowUs);
    if (loggedUs === unbilledUs) return;
    const describe = () =>
      `was down for ${unbilledUs / US_PER_S} s, but its outages add up to ${loggedUs / US_PER_S} s`;
    this.#violations.add("energy", node, nowUs, describe);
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
    // Each depletion is rounded up to 1 µs, which matters on boards that draw 100 mA. A solar node can have many.
    const depletionC = (Math.max(1, this.#activity[node].shutdowns) * world.ledger.largestCurrentA(node)) / US_PER_S;
    const roundingC = ROUNDING_C + ROUNDING * (battery?.capacityC ?? drawnC) + depletionC;
    if (differenceC <= roundingC + this.#activity[node].owedC) return;
    if (lostC > drawnC && differenceC <= maxStrandedC(world, node) + maxLeakedWhileDownC(world, node)) return;
    const [lost, drew] = [lostC, drawnC].map((chargeC) => `${Number((chargeC * 1000).toPrecision(9))} mC`);
    this.#violations.add("energy", node, atUs, () =>
      battery === undefined ? `was billed ${lost} but drew ${drew}` : `drew ${drew}, but its battery lost ${lost}`,
    );
  }

  /** Radio state times must not exceed the uptime; for an always-on radio they must equal it. */
  #checkRadioTime({ ledger, medium, spec, radioRests }: World, node: number, atUs: number): void {
    const upUs = this.#upUs(node, atUs);
    const onUs = sumBy(RADIO_STATES, (state) => ledger.residency(node, state, atUs));
    const isDeepSleeping = this.#protocol.firmware?.sleepOf(spec.nodes[node].name) === "deep";
    const isAlwaysOn = medium.isAlwaysOn(node) && medium.sleepsUnasked?.(node) !== true && !isDeepSleeping;
    if (isAlwaysOn && radioRests.get(node) !== true ? onUs === upUs : onUs <= upUs) return;
    const describe = () => `was up for ${upUs / US_PER_S} s, but was billed for ${onUs / US_PER_S} s of radio time`;
    this.#violations.add("energy", node, atUs, describe);
  }

  /** Charge that the battery delivered to its node. */
  #lostC({ spec, depletion }: World, node: number, atUs: number): number {
    const { capacityC, leakA } = spec.nodes[node].battery!;
    const leakedC = (leakA * this.#upUs(node, atUs)) / US_PER_S;
    return capacityC - depletion.remainingC(node)! + depletion.harvestedC(node) - leakedC;
  }

  #drawnC(world: World, node: number, atUs: number): number {
    const { startUs, endUs, airUs, savingA, savedC } = this.#activity[node];
    const lastUs = Math.max(0, Math.min(endUs, atUs) - startUs);
    const sentUs = airUs + lastUs;
    const stateC = (state: PowerState) => world.stateChargeC(node, state, atUs);
    const observedC = (this.#upUs(node, atUs) * this.#baselineA[node] + sentUs * this.#txExtraA[node]) / US_PER_S;
    return (
      observedC -
      savedC -
      (lastUs * savingA) / US_PER_S +
      stateC(POWER_STATE.cpu) +
      stateC(POWER_STATE.listen) +
      stateC(POWER_STATE.sample) +
      world.partsChargeC(node)
    );
  }

  #upUs(node: number, atUs: number): number {
    const { upSinceUs, upUs } = this.#activity[node];
    return Number.isNaN(upSinceUs) ? upUs : upUs + atUs - upSinceUs;
  }
}

/** The charge that can be left in an empty battery: KiBaM's bound well. */
function maxStrandedC({ spec, depletion }: World, node: number): number {
  const { battery } = spec.nodes[node];
  if (battery === undefined || depletion.remainingC(node)! > ROUNDING_C) return 0;
  return battery.capacityC * (1 - battery.readyShare(createFullState(battery), 0));
}

/** A battery that ran empty also leaks while its panel recharges it, for as long as it holds any charge. */
function maxLeakedWhileDownC({ spec, power, kernel: { nowUs } }: World, node: number): number {
  const { battery, panel } = spec.nodes[node];
  if (panel === undefined || power.firstEmptyUs(node) > nowUs) return 0;
  return (battery!.leakA * power.downtimeUs(node, nowUs)) / US_PER_S;
}
