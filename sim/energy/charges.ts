/** Total charge drawn by a node: the ledger's, plus computation, peripherals and awake overhead. */
import type { Awake } from "./awake.ts";
import { type EnergyLedger, STATE, type State } from "./ledger.ts";
import type { Parts } from "./parts.ts";
import { Reading } from "./reading.ts";

export interface Computing {
  /** Writes a node's accumulated CPU time to `reading`. */
  readBusy(node: number, reading: Reading): void;
}

export class Charges {
  private readonly ledger: EnergyLedger;
  private readonly computing: Computing;
  private readonly parts: Parts | undefined;
  private readonly awake: Awake | undefined;
  private readonly reading = new Reading();

  constructor(ledger: EnergyLedger, computing: Computing, parts?: Parts, awake?: Awake) {
    this.ledger = ledger;
    this.computing = computing;
    this.parts = parts;
    this.awake = awake;
  }

  /** Writes a node's CPU time and total charge to `reading`. */
  read(node: number, reading: Reading): void {
    this.computing.readBusy(node, reading);
    this.ledger.readCharge(node, reading);
    if (this.parts !== undefined) reading.chargeC += this.parts.drawnC(node, reading.atUs);
    if (this.awake !== undefined) reading.chargeC += this.awake.drawnC(node);
  }

  /** Charge drawn up to `atUs`, which must not be in the future. Pure. */
  drawnC(node: number, atUs: number): number {
    return this.readingAt(node, atUs).chargeC;
  }

  /** Charge drawn in one hardware state. Pure. */
  stateC(node: number, state: State, atUs: number): number {
    const chargeC = this.ledger.stateChargeC(node, state, atUs);
    if (state !== STATE.cpu) return chargeC;
    const awakeC = this.awake?.drawnC(node) ?? 0;
    return chargeC + this.ledger.chargeOfC(node, STATE.cpu, this.readingAt(node, atUs).busyUs) + awakeC;
  }

  private readingAt(node: number, atUs: number): Reading {
    this.reading.atUs = atUs;
    this.read(node, this.reading);
    return this.reading;
  }
}
