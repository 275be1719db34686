/** The page section on reproducing a run and adding seeds: commands, digests and the resolved scenario. */

import { simpleTable, textColumn } from "../../../reports/answer/answer.ts";
import { foldedTable } from "../../../reports/answer/html.ts";
import { folded, type Html, html, line } from "../../../reports/page/html.ts";
import type { RunResult } from "../../run/result/result.ts";

/** Matches a command whose argument is a file in the page's folder. */
const LOCAL_FILE_COMMAND = /^resonance (run|resume) ([\w.-]+)$/;

/** Renders its parts, folded. */
export function reproduceSection(result: RunResult, provenance: ReproductionFacts): Html {
  const digests = simpleTable(
    "digests",
    ["protocol", textColumn("digest")],
    Object.entries(result.protocols).map(([name, { digest }]) => [line(name), digest]),
    { caption: "Digests", notes: ["A digest covers all that could be observed of a protocol’s run."] },
  );
  const scenario = { setting: "the scenario", path: "scenario.yaml", sha256: provenance.scenarioSha256 };
  const files = simpleTable(
    "files",
    ["setting", textColumn("file"), textColumn("SHA-256")],
    [scenario, ...provenance.files].map(({ setting, path, sha256 }) => [setting, path, sha256]),
    { caption: "Files and versions", notes: [`resonance-sim ${line(result.version)} on Node ${provenance.node}.`] },
  );
  const [, verb, file] = LOCAL_FILE_COMMAND.exec(provenance.command) ?? [];
  const repeatCommand =
    file === undefined ? html`npx ${provenance.command}` : html`npx resonance ${verb} ${localFilePath(file)}`;
  const moreSeeds =
    verb === "run"
      ? html`<h3>More seeds, for confidence intervals</h3>${copyableCommand("more", html`npx resonance sweep ${localFilePath(file)} --until certain`)}`
      : "";
  const commands = html`<p>In a clone of resonance-sim<span data-without-folder>, with the path to this page’s folder before the file’s name</span>:</p>
${moreSeeds}
<h3>The same run again</h3>${copyableCommand("command", repeatCommand)}
<p>The same scenario, seed and version give the same digests on every machine.</p>`;
  return html`${folded("How to repeat it", commands)}
${[digests, files].map(foldedTable)}
${folded("The scenario, every default filled in", html`<pre tabindex="0"><code>${provenance.resolved}</code></pre>`)}`;
}

/** A command with a button that copies it. @param id unique on the page */
export function copyableCommand(id: string, command: Html): Html {
  return html`<div class="command"><pre tabindex="0"><code id="${id}">${command}</code></pre><button type="button" data-copy="${id}" hidden>Copy</button></div>`;
}

/** The page's script prepends the folder, which is known only in the browser. */
export function localFilePath(name: string): Html {
  return html`<span data-file="${name}">${name}</span>`;
}

/** The page's own folder, which its script fills in. */
export const LOCAL_FOLDER: Html = html`<span data-file="">DIR</span>`;

/** An input file of the scenario. */
export interface SourceFile {
  /** The setting that names it: "sensor.file". */
  readonly setting: string;
  readonly path: string;
  /** Hash of its contents, in hexadecimal. */
  readonly sha256: string;
}

/** The information needed to reproduce a result. */
export interface ReproductionFacts {
  /** The scenario's description, or "". */
  readonly description: string;
  /** The scenario as YAML, with overrides, seed and all defaults filled in. */
  readonly resolved: string;
  /** The command that repeats the run. */
  readonly command: string;
  /** Hash of the scenario file, in hexadecimal. */
  readonly scenarioSha256: string;
  /** Node version: "v24.21.0". */
  readonly node: string;
  readonly files: readonly SourceFile[];
}
