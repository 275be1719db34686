/** `resonance advise` for a mesh file: answers from the graph first, then from simulation. */
import { basename, extname, join, relative, resolve, sep } from "node:path";
import * as Effect from "effect/Effect";
import { printable, wrap } from "../../../reports/text.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import type { KnownMesh } from "../../files/mesh/mesh-in.ts";
import { keepAdvice } from "../../library/advise/kept-advice.ts";
import { quoted } from "../../library/command.ts";
import { type AdvisedMesh, advisedMesh, isGuess } from "../../library/mesh/advised-mesh.ts";
import { answersWithPreset, graphAnswers } from "../../library/mesh/graph-answers.ts";
import type { MeshAnswer } from "../../library/mesh/mesh-answers.ts";
import { nodeByNode, weakAnswers } from "../../library/mesh/node-by-node.ts";
import { meshPageAdvice } from "../../library/mesh/page-advice.ts";
import { presetChoice } from "../../library/mesh/preset-choice.ts";
import { joinedMesh } from "../../library/mesh/read-mesh.ts";
import { simulatedAnswers } from "../../library/mesh/simulated-answers.ts";
import { solarAnswers } from "../../library/mesh/solar-answer.ts";
import { takenWords, whyNotSimulated } from "../../library/mesh/taken-words.ts";
import { writeOwn } from "../../library/own-files.ts";
import { SCENARIO_FILE } from "../../library/sweep/sweep.ts";
import { blocking, endedBy } from "../blocking.ts";
import { attempt, type Failure, tried, wrongInput } from "../failure.ts";
import { meshFrom } from "../inspected.ts";
import { complain, print, programName } from "../terminal.ts";
import { givenOf, optionOf, type Typed } from "./given.ts";
import { adviseProgress } from "./progress.ts";

/** Flags that do not apply to a mesh, or that its file determines. */
const FOR_LOGS = [
  "alarm",
  "nodes",
  "area",
  "board",
  "radio",
  "mains",
  "sockets",
  "mayMiss",
  "batteryCost",
  "visitCost",
  "unit",
] as const;
/** Default simulation time limit. Our choice: the whole answer takes under a minute. */
const TIME_S = 45;
/** Maximum line length. */
const WIDTH = 100;

const ALL = Number.POSITIVE_INFINITY;
const ANSWERS_FILE = "answers.txt";
const GUESSED = "The results below rest on that guess:";

export interface TypedForMesh extends Typed {
  readonly places: string | undefined;
  readonly gateway: string | undefined;
}

export const advisedOfMesh = Effect.fnUntraced(function* (file: string, own: KnownMesh, typed: TypedForMesh) {
  const { deployment, timeS } = yield* givenOf(typed);
  const aside = FOR_LOGS.filter((name) => typed[name] !== undefined).map(optionOf);
  if (aside.length > 0) yield* complain(`${aside.join(", ")}: for logs only; ignored for a mesh.`);
  const { places: placesFile } = typed;
  const places = placesFile === undefined ? undefined : yield* placesIn(placesFile);
  const mesh = places === undefined ? own : joinedMesh(own, places);
  const name = basename(file, extname(file));
  const folder = typed.out ?? join("out", `advise-${name}`);
  const pathOf = (one: string) => relative(resolve(folder), resolve(one)).split(sep).join("/");
  const found = yield* asked(() =>
    advisedMesh({
      ...{ mesh, title: `The mesh of ${basename(file)}`, file: join(folder, SCENARIO_FILE) },
      paths: { mesh: pathOf(file), places: placesFile && pathOf(placesFile) },
      said: { gateway: typed.gateway, own: places?.linksOf, battery: deployment.battery },
    }),
  );
  const program = programName();
  const { scenario, plan } = found;
  yield* print(paragraphs(takenWords(found)));
  yield* print(answersText(graphAnswers(found)));
  if (isGuess(found))
    yield* print(`Then ask again: ${program} advise NEIGHBOURS --places ${quoted(placesFile ?? file)}\n`);
  if (scenario === undefined) {
    yield* keepAnswers(folder, found);
    return yield* complain(whyNotSimulated(found));
  }
  if (isGuess(found)) yield* print(paragraphs(GUESSED));
  const study = yield* simulated(scenario, folder, typed.time !== undefined ? timeS : TIME_S);
  const drafted = join(folder, SCENARIO_FILE);
  const preset = presetChoice(study)?.name;
  const later = (most?: number) => [
    ...simulatedAnswers(study, found.router),
    ...answersWithPreset(found, preset, drafted, most),
  ];
  const first = later();
  yield* print(answersText(first));
  const { lives, arriving } = yield* asked(() => nodeByNode(drafted, study));
  const sun = solarAnswers(plan, lives);
  const last = [...weakAnswers(arriving), ...sun];
  yield* print(answersText(last));
  yield* keepAnswers(folder, found, [...later(ALL), ...weakAnswers(arriving, ALL), ...sun]);
  const advice = meshPageAdvice(found, study, { asked: [...graphAnswers(found), ...first, ...last], arriving });
  if (advice !== undefined) yield* asked(() => keepAdvice(folder, advice));
  const results = quoted(folder);
  yield* print(
    `All results on a page: ${program} report ${results}
The same page, which embeds the input files so that it can simulate: ${program} report ${results} --with-log
To change something and run it again: ${program} sweep ${quoted(drafted)} --out ${results}
`,
  );
});

/** Writes the unabridged answers to the result folder. */
const keepAnswers = Effect.fnUntraced(function* (
  folder: string,
  found: AdvisedMesh,
  later: readonly MeshAnswer[] = [],
) {
  const text = `${paragraphs(takenWords(found))}${answersText([...graphAnswers(found, ALL), ...later])}`;
  yield* asked(() => writeOwn(folder, { [ANSWERS_FILE]: text }));
  yield* print(`All answers, with all names: ${join(folder, ANSWERS_FILE)}\n`);
});

function placesIn(file: string): Effect.Effect<KnownMesh, Failure> {
  return Effect.flatMap(meshFrom(file), (mesh) =>
    mesh === undefined
      ? Effect.fail(
          wrongInput(
            `--places ${file}: expected a file with the nodes' positions, such as the output of meshtastic --info.`,
          ),
        )
      : Effect.succeed(mesh),
  );
}

function asked<A>(work: () => A): Effect.Effect<A, Failure> {
  return tried(() => blocking(work));
}

function answersText(answers: readonly MeshAnswer[]): string {
  return answers
    .flatMap(({ question, answer, lines = [] }) => [`${question} ${answer}`, ...lines.map((line) => `- ${line}`)])
    .map(paragraphs)
    .join("");
}

function paragraphs(text: string): string {
  return `${wrap(printable(text), WIDTH, "  ").join("\n")}\n`;
}

/** Returns partial results on timeout or Ctrl-C. */
function simulated(scenario: string, folder: string, timeS: number): Effect.Effect<Study, Failure> {
  const progress = adviseProgress();
  return endedBy(timeS, (signal) =>
    attempt(async () => {
      const { codeIdentity } = await import("../../bundle/code-identity.ts");
      const { sweepDrafted } = await import("../../library/sweep/drafted-sweep.ts");
      const onProgress = progress.show.bind(undefined, "look");
      return await sweepDrafted(scenario, { folder, code: await codeIdentity(), onProgress, signal });
    }),
  ).pipe(Effect.ensuring(Effect.sync(progress.clear)));
}
