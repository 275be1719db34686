/** The page section on reproducing a run and adding seeds: commands, digests and the resolved scenario. */

import { type Html, html, line } from "../../../reports/page/html.ts";
import type { RunResult } from "../../run/result.ts";

/** Matches a command whose argument is a file in the page's folder. */
const LOCAL_FILE_COMMAND = /^resonance (run|resume) ([\w.-]+)$/;

/** Renders the section. */
export function reproduceSection(result: RunResult, provenance: Provenance): Html {
  const digests = Object.entries(result.protocols).map(
    ([name, { digest }]) => html`<tr><th scope="row">${line(name)}</th><td><code>${digest}</code></td></tr>`,
  );
  const files = [
    { setting: "the scenario", path: "scenario.yaml", sha256: provenance.scenarioSha256 },
    ...provenance.files,
  ].map(
    ({ setting, path, sha256 }) =>
      html`<tr><th scope="row">${setting}</th><td>${path}<br><code>${sha256}</code></td></tr>`,
  );
  const [, verb, file] = LOCAL_FILE_COMMAND.exec(provenance.command) ?? [];
  const repeatCommand =
    file === undefined ? html`npx ${provenance.command}` : html`npx resonance ${verb!} ${localFilePath(file)}`;
  const moreSeeds =
    verb === "run"
      ? html`<h3>More seeds, for confidence intervals</h3>${copyableCommand("more", html`npx resonance sweep ${localFilePath(file!)} --until certain`)}`
      : "";
  return html`<section class="rest repeat" aria-labelledby="repeat"><h2 id="repeat">Try it yourself</h2>
<p>In a clone of resonance-sim<span data-without-folder>, with the path to this page’s folder before the file’s name</span>:</p>
${moreSeeds}
<h3>The same run again</h3>${copyableCommand("command", repeatCommand)}
<p>The same scenario, seed and version give the same digests on every machine.</p>
<details><summary>Digests</summary><table><caption>A digest covers all that could be observed of a protocol’s run.</caption><tbody>${digests}</tbody></table></details>
<details><summary>Files and versions</summary><table><caption>SHA-256 of every file read; resonance-sim ${line(result.version)} on Node ${provenance.node}.</caption><tbody>${files}</tbody></table></details>
<details><summary>The scenario, every default filled in</summary><pre tabindex="0"><code>${provenance.resolved}</code></pre></details>
</section>`;
}

function copyableCommand(id: string, command: Html): Html {
  return html`<div class="command"><pre tabindex="0"><code id="${id}">${command}</code></pre><button type="button" data-copy="${id}" hidden>Copy</button></div>`;
}

/** The page's script prepends the folder, which is known only in the browser. */
function localFilePath(name: string): Html {
  return html`<span data-file="${name}">${name}</span>`;
}

/** An input file of the scenario. */
export interface SourceFile {
  /** The setting that names it: "sensor.file". */
  readonly setting: string;
  readonly path: string;
  /** Hash of its contents, in hexadecimal. */
  readonly sha256: string;
}

/** The information needed to reproduce a result. */
export interface Provenance {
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
