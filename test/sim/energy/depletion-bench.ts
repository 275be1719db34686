/** Drives `BatteryDepletion` directly, for a run of 1000 s. Node 0 is mains-powered; node 1 has the given supply, and is rated at 2 A. */
import { BatteryDepletion } from "../../../sim/energy/battery-depletion.ts";
import type { LoadSource, PowerSupply } from "../../../sim/energy/loads.ts";
import { Kernel } from "../../../sim/kernel/kernel.ts";

const S = 1_000_000;
const NODE = 1;

export class DepletionBench {
  readonly depletion: BatteryDepletion;
  /** `near`: from then on, every load change must be reported. */
  readonly events: { event: "near" | "emptied" | "recharged"; atS: number }[] = [];
  /** How often the node's charge was read. */
  readings = 0;
  readonly #kernel = new Kernel();
  #currentA = 0;
  #changedUs = 0;
  #earlierC = 0;

  constructor(supply: PowerSupply, loads: Pick<LoadSource, "steadyUs"> = {}) {
    const record = (event: "near" | "emptied" | "recharged") =>
      this.events.push({ event, atS: this.#kernel.nowUs / S });
    this.depletion = new BatteryDepletion(this.#kernel, [{ battery: undefined }, supply], {
      ...loads,
      endUs: 1000 * S,
      readCharge: (_node, reading) => {
        this.readings++;
        reading.chargeC = this.#drawnC(reading.atUs);
      },
      currentA: () => this.#currentA,
      largestCurrentA: () => 2,
      trackEveryChange: () => record("near"),
      emptied: () => {
        record("emptied");
        this.setCurrent(0);
      },
      recharged: () => record("recharged"),
    });
  }

  get emptiedS(): number[] {
    return this.events.filter(({ event }) => event === "emptied").map(({ atS }) => atS);
  }

  boot(currentA: number): this {
    this.#change(currentA);
    this.depletion.powerUp(NODE);
    return this;
  }

  setCurrent(currentA: number): this {
    this.depletion.beforeLoadChange(NODE);
    this.#change(currentA);
    this.depletion.afterLoadChange(NODE);
    return this;
  }

  /** Draws a charge at once, without reporting it. */
  book(chargeC: number): this {
    this.#earlierC += chargeC;
    return this;
  }

  until(atS: number): this {
    this.#kernel.runUntil(atS * S);
    return this;
  }

  #change(currentA: number): void {
    this.#earlierC = this.#drawnC(this.#kernel.nowUs);
    this.#changedUs = this.#kernel.nowUs;
    this.#currentA = currentA;
  }

  #drawnC(atUs: number): number {
    return this.#earlierC + (this.#currentA * (atUs - this.#changedUs)) / S;
  }
}
