import type { Fault } from "../fault.ts";
import { type Place, problemAt, type ScenarioProblem } from "../problem.ts";

/** Returns the source location of a setting's key or value. */
export type PlaceOf = (path: readonly (string | number)[], about: "key" | "value") => Place;

/** Collects the problems found while reading a sweep. */
export class Report {
  readonly problems: ScenarioProblem[] = [];

  /** @param path the formatted setting path */
  add(place: Place, path: string, fault: Fault): void {
    this.problems.push(problemAt(place, [path], fault, "nothing"));
  }
}
