/** Combines a panel's charging current with a node's load on its battery, step by step. */

import { US_PER_S } from "../../models/base/units.ts";
import type { BatteryModel, Load } from "../../models/battery/battery.ts";
import type { Panel } from "../../models/solar/panel.ts";
import type { PowerSupply } from "./loads.ts";

export class SolarCharger {
  private readonly panel: Panel;
  private readonly battery: BatteryModel;
  private readonly stepLoad: Load = { currentA: 0.5, durationS: 0.5 }; // fractional, so that V8 stores doubles
  /** Minimum remaining charge during the last {@link draw}; `Infinity` if it only charged. */
  lowestC = Number.POSITIVE_INFINITY;

  constructor(panel: Panel, battery: BatteryModel) {
    this.panel = panel;
    this.battery = battery;
  }

  /** The panel's current at `atUs`. */
  currentA(atUs: number): number {
    return this.panel.currentA(Math.floor(atUs / this.panel.stepUs));
  }

  /** Time until the panel's current next changes. */
  steadyUs(atUs: number): number {
    return this.panel.stepUs - (atUs % this.panel.stepUs);
  }

  /** Whether a depleted battery has enough charge to restart its node. */
  canRestart(states: Float64Array, at: number): boolean {
    return this.battery.readyShare(states, at) >= this.panel.restart;
  }

  /**
   * Applies a load starting at `fromUs`; any solar surplus charges the battery.
   * @returns the solar charge that was used, C
   */
  draw(states: Float64Array, at: number, { currentA, durationS }: Readonly<Load>, fromUs: number): number {
    const { battery, stepLoad } = this;
    const endUs = fromUs + Math.round(durationS * US_PER_S);
    let harvestedC = 0;
    let stepUs = 0;
    this.lowestC = Number.POSITIVE_INFINITY;
    for (let us = fromUs; us < endUs; us += stepUs) {
      const solarA = this.currentA(us);
      stepUs = Math.min(this.steadyUs(us), endUs - us);
      stepLoad.durationS = stepUs / US_PER_S;
      if (solarA >= currentA) {
        stepLoad.currentA = solarA - currentA;
        harvestedC += battery.charge(states, at, stepLoad) + currentA * stepLoad.durationS;
      } else {
        stepLoad.currentA = currentA - solarA;
        battery.draw(states, at, stepLoad);
        this.lowestC = Math.min(this.lowestC, battery.remainingC(states, at));
        harvestedC += solarA * stepLoad.durationS;
      }
    }
    return harvestedC;
  }
}

/** Creates a node's charger; `undefined` without a battery and panel. */
export function createSolarCharger({ battery, panel }: PowerSupply): SolarCharger | undefined {
  return battery === undefined || panel === undefined ? undefined : new SolarCharger(panel, battery);
}
