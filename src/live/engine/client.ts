/** Page-side client of the engine: starts workers from the bundled script and routes responses to their requests. */
import type { RunResult } from "../../experiment/result.ts";
import type { AdviceWanted, Answer, Asked, Engine, Request, Wanted } from "../messages.ts";
import { Crew, type Task } from "./crew.ts";

/** Enough for two comparisons and two animations at once, even on few cores. Our choice. */
const WORKERS = 4;

export interface Advising {
  /** Cancels without an answer. */
  readonly stop: () => void;
  /** Finishes early with the results so far. */
  readonly conclude: () => void;
}

export interface PageEngine extends Engine {
  /**
   * Returns the output of `resonance run --json`.
   * @throws Error listing the scenario's errors
   */
  readonly run: (scenario: string, more?: Omit<Asked, "scenario">) => Promise<RunResult>;
  /** Requests advice, which can be finished early. */
  readonly advise: (wanted: AdviceWanted, onAnswer: (answer: Answer) => void) => Advising;
  /** Terminates all workers. */
  readonly end: () => void;
  /** Maximum number of concurrent requests. */
  readonly workers: number;
}

/**
 * Creates an engine; workers start on demand.
 * @param script source text of the bundled engine
 */
export function createEngine(script: string | Promise<string>, workers = WORKERS): PageEngine {
  const address = Promise.resolve(script).then((text) =>
    URL.createObjectURL(new Blob([text], { type: "text/javascript" })),
  );
  const crew = new Crew(address, workers, navigator.hardwareConcurrency);
  const begin = (wanted: Wanted, onAnswer: (answer: Answer) => void): Task => {
    const task: Task = {
      request: { ...wanted, id: crew.number() } as Request,
      onAnswer: (answer) => onAnswer(answer as Answer),
    };
    crew.add(task);
    return task;
  };
  const ask: Engine["ask"] = (wanted, onAnswer) => {
    const task = begin(wanted, onAnswer);
    return () => crew.stop(task);
  };
  return {
    ask,
    advise: (wanted, onAnswer) => {
      const task = begin({ ...wanted, kind: "advise" }, onAnswer);
      return { stop: () => crew.stop(task), conclude: () => crew.conclude(task) };
    },
    run: (scenario, more) => runWith(ask, { ...more, scenario }),
    end: () => {
      crew.end();
      void address.then(URL.revokeObjectURL);
    },
    workers,
  };
}

function runWith(ask: Engine["ask"], asked: Asked): Promise<RunResult> {
  return new Promise((resolve, reject) => {
    let result: RunResult | undefined;
    ask({ kind: "run", asked }, (answer) => {
      if (answer.kind === "ran") result = answer.result;
      if (answer.kind === "refused") reject(new Error(answer.problems.join("\n")));
      // Round trip through JSON, so that infinite lifetimes become null.
      if (answer.kind === "done" && result !== undefined) resolve(JSON.parse(JSON.stringify(result)) as RunResult);
    });
  });
}
