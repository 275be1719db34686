import type { InvalidValue } from "../fault.ts";
import { type ProblemLocation, problemAt, type ScenarioProblem } from "../problem.ts";

/** Returns the source location of a setting's key or value. */
export type LocateSetting = (path: readonly (string | number)[], about: "key" | "value") => ProblemLocation;

/** Collects the problems found while reading a sweep. */
export class ProblemCollector {
  readonly problems: ScenarioProblem[] = [];

  /** @param path the formatted setting path */
  add(place: ProblemLocation, path: string, fault: InvalidValue): void {
    this.problems.push(problemAt(place, [path], fault, "nothing"));
  }
}
