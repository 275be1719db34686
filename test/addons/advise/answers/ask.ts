/** Asks a program as users do, and reads its answers as data. */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { loadStoredStudy } from "../../../../src/features/stored-sweep/stored-study.ts";
import type { Answer } from "../../../../src/study/conclusion/claims.ts";
import { RESULTS_FILE } from "../../../../src/study/store/store-file.ts";
import type { Arm, Study } from "../../../../src/study/study.ts";
import type { Need } from "./fresh.ts";

/** An answer to one set of circumstances. */
export interface Said {
  readonly headline: string;
  readonly answer: Answer;
  /** What arms were compared by; of several, the first that tells them apart. */
  readonly needs: readonly Need[];
  /** Those of the same circumstances: the answer chose from them. */
  readonly arms: readonly Arm[];
}

export interface Told {
  readonly said: readonly Said[];
  readonly study: Pick<Study, "verdict">;
  /** The scenario that the ids of arms belong to. */
  readonly scenario: string;
}

const LIVES: readonly Need[] = ["firstBattery", "batteries"];

/** `resonance advise` on a log. @param timeS how long it may take */
export async function advised(
  program: string,
  log: string,
  { options, folder, timeS }: { options: readonly string[]; folder: string; timeS: number },
): Promise<Told> {
  await run(program, ["advise", log, ...options, "--time", `${timeS}s`, "--out", folder]);
  const { headline, answer } = JSON.parse(readFileSync(join(folder, "advice.json"), "utf8")) as Advice;
  const named = armsIn(known(answer));
  for (const [results, file] of PLACES) {
    const [place, scenario] = [join(folder, results), join(folder, file)];
    const study = existsSync(join(place, RESULTS_FILE)) ? await loadStoredStudy(place) : undefined;
    if (study === undefined || !named.every((id) => study.arms.some((arm) => arm.id === id))) continue;
    return { said: [{ headline, answer: known(answer), needs: LIVES, arms: study.arms }], study, scenario };
  }
  throw new Error(`The results in ${folder} do not have the protocols that its advice names.`);
}

/** Where advice has results, and the scenario that they belong to: an answer without enough time rests on the first look. */
const PLACES = [
  ["", "scenario.yaml"],
  ["first-look", "first-look.yaml"],
] as const;

/** Ids of the arms that an answer speaks of. */
export function armsIn({ recommended, claims }: Answer): readonly string[] {
  const claimed = claims.flatMap(({ arm, against }) => (against === undefined ? [arm] : [arm, against]));
  return [...new Set([...recommended, ...claimed])];
}

interface Advice {
  readonly headline: string;
  readonly answer?: Answer;
}

/** Most worlds of a sweep: as many as the program's first example has. */
const SEEDS = "10";

/** `resonance sweep` of a scenario. */
export async function swept(program: string, scenario: string, folder: string): Promise<Told> {
  const words = [
    "sweep",
    scenario,
    "--seeds",
    SEEDS,
    "--until",
    "certain",
    "--workers",
    "2",
    "--out",
    folder,
    "--json",
  ];
  const { verdict, study, answer, answers } = JSON.parse(await run(program, words)) as SweepDocument;
  const all = answers ?? [known(answer)];
  const said = verdict.circumstances.map(({ headline, kind, circumstances }, i) => ({
    headline,
    answer: known(all[i]),
    needs: LIVES.includes(kind) ? LIVES : [kind],
    arms: study.arms.filter((arm) => isSame(arm.circumstances, circumstances)),
  }));
  return { said, study, scenario };
}

interface SweepDocument {
  readonly verdict: {
    readonly circumstances: readonly {
      readonly headline: string;
      readonly kind: Need;
      readonly circumstances: Arm["circumstances"];
    }[];
  };
  readonly study: Study;
  readonly answer?: Answer;
  readonly answers?: readonly Answer[];
}

function known(answer: Answer | undefined): Answer {
  if (answer === undefined) throw new Error("The program says nothing as data: its document has no answer.");
  return answer;
}

function isSame(a: Arm["circumstances"], b: Arm["circumstances"]): boolean {
  const paths = Object.keys(a);
  return paths.length === Object.keys(b).length && paths.every((path) => a[path] === b[path]);
}

/** A long study as JSON. */
const OUTPUT_MAX = 2 ** 28;

/** What a program prints. @throws Error with what it complains about */
function run(program: string, words: readonly string[]): Promise<string> {
  return new Promise((done, fail) => {
    execFile(process.execPath, [program, ...words], { maxBuffer: OUTPUT_MAX }, (error, stdout, stderr) => {
      if (error === null) done(stdout);
      else fail(new Error(`${words.slice(0, 2).join(" ")} ended with ${error.code}: ${stderr.trim().slice(-500)}`));
    });
  });
}
