/**
 * Builds the programs in ns3/ against an installed ns-3, runs them in turn with ours, and prints each ratio.
 * Usage: npm run bench -- ns3 [--prefix /usr] [--only ROW] [--rounds 3]
 * `--only` keeps the rows whose name starts with its text. Prints a line of JSON for each row.
 */
import { join, resolve } from "node:path";
import { medianOf } from "../../../models/base/median.ts";
import { bundle } from "../../bundle/bundle.ts";
import { temporaryFolder } from "../../bundle/folders.ts";
import { root } from "../project.ts";
import { listAgreementRows } from "./ns3/agreement.ts";
import { findLibraries, Ns3Programs, SYSTEM_PREFIX } from "./ns3/programs.ts";
import { numberOf, optionsOf, refuse } from "./options.ts";
import { timeProgram } from "./time-program.ts";

/** The same work, as the words of one of our benchmarks and of a program in ns3/. */
interface SpeedRow {
  readonly name: string;
  readonly ours: readonly [bench: string, ...words: string[]];
  readonly theirs: readonly [program: string, ...words: number[]];
}

const PHOLD_EVENTS = 5_000_000;
const SPEED_ROWS: readonly SpeedRow[] = [
  ...["phold", "phold-heap"].flatMap((program) =>
    [1_000, 100_000, 1_000_000].map(
      (pending): SpeedRow => ({
        name: `${program} ${pending}`,
        ours: ["phold", `--n=${pending}`, `--events=${PHOLD_EVENTS}`],
        theirs: [program, pending, PHOLD_EVENTS],
      }),
    ),
  ),
  ...["flood-udp", "flood-callbacks"].map(
    (program): SpeedRow => ({ name: program, ours: ["gossip", "--nodes=1000"], theirs: [program, 1000] }),
  ),
  ...[100, 400].flatMap((nodes) =>
    [60, 600].map(
      (seconds): SpeedRow => ({
        name: `grid ${nodes} ${seconds} s`,
        ours: ["ieee802154", `--nodes=${nodes}`, `--seconds=${seconds}`],
        theirs: ["grid", nodes, seconds],
      }),
    ),
  ),
];

const values = optionsOf({
  prefix: { type: "string", default: SYSTEM_PREFIX },
  only: { type: "string", default: "" },
  rounds: { type: "string", default: "3" },
});
const rounds = numberOf("rounds", values.rounds, { least: 1, isWhole: true });
const isChosen = ({ name }: { readonly name: string }): boolean => name.startsWith(values.only);
const speedRows = SPEED_ROWS.filter(isChosen);
const agreementRows = listAgreementRows().filter(isChosen);
if (speedRows.length + agreementRows.length === 0)
  refuse(
    `--only: found ${values.only}, expected phold, flood, grid, saturation, stack or the start of another row's name.`,
  );
const prefix = resolve(values.prefix);
if (findLibraries(prefix).length === 0)
  refuse(
    `--prefix: found no ns-3 under ${prefix}. Install it (on Debian, libns3-dev), or name the folder with its include and lib.`,
  );

// Two levels below the root, like project.ts, which finds the root by a relative path.
const folder = temporaryFolder(join(root, "dist/bench-"));
const programs = new Ns3Programs(prefix, folder);
const benches = new Set(speedRows.map(({ ours }) => join(import.meta.dirname, `${ours[0]}.ts`)));
if (benches.size > 0) await bundle([...benches], folder);

const rounded = (value: number): number => Number(value.toPrecision(3));

for (const { name, ours, theirs } of speedRows) {
  const pairs = Array.from({ length: rounds }, () => {
    const { cpuS, stdout } = timeProgram(join(folder, `${ours[0]}.js`), ...ours.slice(1));
    const own = { cpuS, deliveries: JSON.parse(stdout).deliveries as number };
    const other = programs.run<"deliveries">(...theirs);
    return { own, other, ratio: own.deliveries / own.cpuS / (other.deliveries / other.cpuS) };
  });
  const ratios = pairs.map(({ ratio }) => ratio);
  console.log(
    JSON.stringify({
      name,
      ourCpuS: rounded(medianOf(pairs.map(({ own }) => own.cpuS))),
      theirCpuS: rounded(medianOf(pairs.map(({ other }) => other.cpuS))),
      ratio: rounded(medianOf(ratios)),
      range: [Math.min(...ratios), Math.max(...ratios)].map(rounded),
      deliveries: [pairs[0].own.deliveries, pairs[0].other.deliveries],
    }),
  );
}
for (const { name, compare } of agreementRows) console.log(JSON.stringify({ name, ...compare(programs) }));
