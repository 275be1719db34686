/** What `advise`, `break-even`, `compare` and hints need of a radio. The engine reads none of it. */

import type { RadioRemedies } from "../../models/base/radio-remedies.ts";
import type { Board } from "../../models/board/board.ts";
import type { Protocol } from "../host.ts";
import type { RawRadioSettings } from "./radio-site.ts";

export interface ListeningChoice {
  /** The radio's setting that says so. */
  readonly setting: string;
  /**
   * Its usual values, each with its use.
   * @param receives whether messages are addressed to those nodes
   */
  modes(receives: boolean): readonly { readonly settings: unknown; readonly use: string }[];
}

export interface RadioAdvice<Settings extends object = object> {
  /** Settings that can reverse a close comparison, listed among a run's assumptions. */
  readonly influentialSettings: readonly InfluentialSetting[];
  /** Present if a scenario must say how its battery nodes listen. */
  readonly listening?: ListeningChoice;
  /** Radio-specific hint for reconnecting unreachable nodes, if any is left: "take a slower radio.preset". */
  rangeHint?(values: Settings): string | undefined;
  /**
   * The changes to these settings that hints may offer. Default: those of a custom radio.
   * @throws RadioError
   */
  remedies?(values: Settings): RadioRemedies;
  /** The device whose message cost `break-even` lists. If omitted, the radio is listed only when a scenario uses it. */
  readonly referenceDevice?: ReferenceDevice;
  /** Use cases with off-the-shelf boards. If omitted, `advise --radio` does not offer the radio. */
  readonly useCases?: readonly RadioUseCase[];
  /** If omitted, `compare` refuses the radio. */
  readonly comparison?: RadioComparison;
}

/** How MQTT and Resonance are put on one link. */
export interface RadioComparison {
  /** The settings that are derived where both run. */
  readonly settings?: RawRadioSettings;
  /** Set if battery nodes hear their neighbours, so that they can flood, exchange anchors and lock their phases. */
  readonly isMesh?: true;
}

/** One way to send readings from an off-the-shelf board. A radio has several if protocols use it differently. */
export interface RadioUseCase {
  /** Common name: "ESP-NOW". */
  readonly name: string;
  /** Board name as used in scenarios. */
  readonly board: string;
  /** Required infrastructure: "a Wi-Fi router". Default: another such board. */
  readonly gateway?: string;
  /** Whether the protocol fits this use case. */
  carries(protocol: Protocol): boolean;
  /** Setting for devices that talk only to gateways. If omitted, nodes also relay and can choose a MAC mode. */
  readonly devices?: DeviceSetting;
  /** Influential defaults that users often change. */
  readonly others?: readonly AlternativeSetting[];
}

/** A setting (path from the scenario root) with its default and an alternative value. */
export interface AlternativeSetting {
  readonly path: string;
  readonly value: string;
  /** Description: "with a fixed address". */
  readonly words: string;
}

/** A setting (path from the scenario root) and the advice it corresponds to. */
export interface DeviceSetting {
  readonly path: string;
  readonly value: string | boolean;
  /** Advice text: "sleep deeply in between". */
  readonly words: string;
}

/** One device near a gateway. */
export interface ReferenceDevice {
  readonly title: string;
  readonly board: string;
  /** Named variants of the radio's settings, in scenario-file form. */
  readonly settings: { readonly [name: string]: RawRadioSettings };
}

/** A setting that favours some protocols. */
export interface InfluentialSetting {
  /** Dotted path from the scenario root. */
  readonly path: string;
  /** How it can be changed, and the effect. */
  readonly change: string;
  readonly favours: string;
  /** The board's default value, with its source; `undefined` if not applicable. */
  boardDefault?(board: Board, radio: RawRadioSettings): string | undefined;
}

/** The `favours` text of most influential radio settings. */
export const FEWER_FRAMES = "protocols that send fewer frames";
