/** Runs comparisons on the engine one at a time, alternating between the changed scenario and the baseline, and caches their results. */
import type { Answer, Asked, Engine } from "../messages.ts";
import { BEGUN, type Course, further, latest } from "./course.ts";

/** As in `npm start`. */
const WORLDS = 20;

/** Seed counts at which the next comparison gets its turn. Our choice: doubling, since each switch discards work in progress. */
const TURNS = [0, 2, 4, 8, 16];

function stageOf(course: Course): number {
  const worlds = latest(course)?.worlds ?? -1;
  // Without a preview, there is nothing to compare until the other comparison catches up.
  const isAhead = worlds > 0 && !course.answers.has(0);
  return TURNS.filter((turn) => turn <= worlds).length + (isAhead ? 1 : 0);
}

/** Survives closing and reopening the panel. */
const known = new WeakMap<Engine, Map<string, Course>>();

/** Input files are too long for a cache key, so they are keyed by identity. */
const numbers = new WeakMap<object, number>();
let last = 0;

function keyOf({ scenario, set = [], seed, files }: Asked): string {
  if (files !== undefined && !numbers.has(files)) numbers.set(files, ++last);
  return JSON.stringify([scenario, set, seed, files && numbers.get(files)]);
}

export class Questions {
  readonly #engine: Engine;
  readonly #onCourse: () => void;
  readonly #courses: Map<string, Course>;
  /** Highest priority first. */
  #wanted: readonly Asked[] = [];
  #active: { readonly key: string; end: () => void } | undefined;

  constructor(engine: Engine, onCourse: () => void) {
    this.#engine = engine;
    this.#onCourse = onCourse;
    this.#courses = known.get(engine) ?? new Map();
    known.set(engine, this.#courses);
  }

  courseOf(asked: Asked): Course {
    return this.#courses.get(keyOf(asked)) ?? BEGUN;
  }

  /** Replaces the scheduled comparisons, highest priority first. They take turns, so that partial results can be compared. */
  want(...wanted: readonly Asked[]): void {
    this.#wanted = wanted;
    this.#next();
  }

  #next(): void {
    const open = this.#wanted.filter((asked) => !this.courseOf(asked).isOver);
    const stages = open.map((asked) => stageOf(this.courseOf(asked)));
    const next = open[stages.indexOf(Math.min(...stages))];
    const key = next && keyOf(next);
    if (this.#active !== undefined) {
      // Wait for it to end, so that its warm worker runs the next one.
      if (this.#active.key !== key) this.#active.end();
    } else if (next !== undefined) this.#ask(next, key!);
  }

  #ask(asked: Asked, key: string): void {
    let isEnded = false;
    const active = { key, end: () => {} };
    this.#active = active;
    const end = this.#engine.ask({ kind: "judge", asked, worlds: WORLDS }, (answer) => {
      const isLast = answer.kind === "done" || answer.kind === "refused";
      if (!isEnded) this.#courses.set(key, further(this.courseOf(asked), sharing(answer, asked)));
      if (isLast) this.#active = undefined;
      if (!isEnded) this.#onCourse();
      if (isLast || !isEnded) this.#next();
    });
    active.end = () => {
      if (isEnded) return;
      isEnded = true;
      end();
    };
  }
}

/** Replaces each scene's copy of the input files with one shared reference. */
function sharing(answer: Answer, { files }: Asked): Answer {
  if (answer.kind !== "judged" || files === undefined) return answer;
  const rows = answer.rows.map((row) =>
    row.scene === null ? row : { ...row, scene: { ...row.scene, asked: { ...row.scene.asked, files } } },
  );
  return { ...answer, rows };
}
