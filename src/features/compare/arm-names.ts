/** What tables and sentences call the arms of a study. */
import { namedProtocols } from "../../../reports/protocols/names.ts";
import { SettingWords } from "../../../reports/study/settings.ts";
import type { Parameters, Study } from "../../experiment/sweep/study.ts";
import type { ComparedArm } from "../../study/comparison.ts";

type Named = Pick<ComparedArm, "protocol" | "settings">;

export class ArmNames {
  readonly #protocols: ReturnType<typeof namedProtocols>;
  readonly #words: SettingWords;

  constructor(study: Pick<Study, "arms" | "axes">) {
    this.#protocols = namedProtocols(study.arms);
    this.#words = new SettingWords(study);
  }

  /** For a row: "MQTT, deadband, delta 6 Hz". */
  label({ protocol, settings }: Named): string {
    return [this.#protocols.get(protocol)!.label, this.settings(settings)].filter((part) => part !== "").join(", ");
  }

  /** For a sentence: "MQTT with deadband at delta 6 Hz". */
  name({ protocol, settings }: Named): string {
    return [this.#protocols.get(protocol)!.name, this.settings(settings)].filter((part) => part !== "").join(" at ");
  }

  /** "topology kind ring, number of nodes 50"; "" where there are none. */
  settings(parameters: Parameters): string {
    return this.#words.list(parameters);
  }
}
