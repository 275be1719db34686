/** Compiles and runs the C++ programs of this folder against an installed ns-3. */
import { execFileSync } from "node:child_process";
import { existsSync, globSync } from "node:fs";
import { dirname, join } from "node:path";

export const SYSTEM_PREFIX = "/usr";
const MODULES = "core,network,internet,point-to-point,mobility,propagation,spectrum,lr-wpan,sixlowpan";
/** Without contraction, the draws have the same bits as ours. */
const FLAGS = ["-std=c++26", "-O3", "-march=native", "-ffp-contract=off", "-Wl,--as-needed"];

/** The shared libraries of the ns-3 under a prefix, such as libns3-core.so or libns3.44-core-optimized.so. */
export function findLibraries(prefix: string): string[] {
  const pattern = `lib{,64,/*}/libns3{,.+([0-9.])}-{${MODULES}}{,-default,-optimized}.so`;
  return globSync(pattern, { cwd: prefix }).map((path) => join(prefix, path));
}

export class Ns3Programs {
  readonly #prefix: string;
  readonly #folder: string;

  /**
   * @param prefix the folder that holds ns-3's `include` and `lib`
   * @param folder gets the executables
   */
  constructor(prefix: string, folder: string) {
    this.#prefix = prefix;
    this.#folder = folder;
  }

  /** Runs a program, which is compiled on its first use, and returns its line of JSON. */
  run<Member extends string>(name: string, ...words: readonly (string | number)[]): Record<Member | "cpuS", number> {
    const executable = join(this.#folder, `ns3-${name}`);
    if (!existsSync(executable)) this.#compile(name, executable);
    return JSON.parse(execFileSync(executable, words.map(String), { encoding: "utf8" }));
  }

  #compile(name: string, executable: string): void {
    const libraries = findLibraries(this.#prefix);
    const include = ["-I", join(this.#prefix, "include")];
    // The system's folder is searched anyway. Searched first, it would hide the runtime libraries of a newer compiler.
    const search = this.#prefix === SYSTEM_PREFIX ? [] : [`-Wl,--disable-new-dtags,-rpath,${dirname(libraries[0])}`];
    const link = [...libraries, ...search];
    const source = join(import.meta.dirname, `${name}.cc`);
    execFileSync(process.env.CXX ?? "g++", [...FLAGS, ...include, source, "-o", executable, ...link], {
      stdio: "inherit",
    });
  }
}
