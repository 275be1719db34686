/** The interface of a radio: all that anybody asks of one. Each has one object of this kind, listed in `catalogue.ts`. */
import type { Board } from "../../models/board/board.ts";
import type { Parameters, Values } from "../base/parameters.ts";
import type { Protocol } from "../host.ts";
import type { PhysicalLayer } from "../net/air/physical-layer.ts";
import type { Medium } from "../net/medium.ts";
import type { RadioSite } from "./radio-site.ts";

/** Settings as a scenario file has them, with units and without defaults. */
export type Written = { readonly [setting: string]: unknown };

/** A network of radios as plain data. */
export interface RadioSpec {
  /** The radio's name in the catalogue. */
  readonly kind: string;
}

/** A radio. Its settings are described by `parameters`, and reach its methods with defaults and without units. */
export interface RadioModel<
  Settings extends object = object,
  Spec extends RadioSpec = RadioSpec,
  Described extends Parameters = Parameters,
> {
  /** One sentence for `resonance list`. */
  readonly summary: string;
  /** Standards, data sheets, other simulators. */
  readonly source: string;
  readonly parameters: Described;
  /** Its physical layer. */
  build(values: Settings): PhysicalLayer;
  /** What people call it with these settings: "802.15.4", "LoRa LongFast". */
  nameOf(values: Settings): string;
  /** Its frequency where no setting `frequency` names one, Hz: the loss over a reference distance follows from it. */
  usualHz(written: Written): number;
  /** The board with this radio added to it; left out: a board lists it, or does not have it. */
  fitted?(board: Board, values: Settings): Board;
  /** The network of such radios at a site. @throws RadioError where the settings do not go together */
  plan(values: Settings, site: RadioSite): Spec;
  /** What that network is to the nodes. */
  medium(spec: Spec): Medium;
  /** Whether nodes have room for TCP: where they have not, clients of MQTT are behind the gateways. */
  readonly carriesStreams: boolean;
  /** Settings on which a close verdict can turn with this radio. */
  readonly decisive: readonly DecisiveSetting[];
  /** How readings come to a gateway; left out: by `routes`. */
  wayToGateway?(values: Settings): WayToGateway;
  /**
   * The settings where some nodes relay and all others are leaves; left out: as they are written.
   * @param onBatteries whether some relay on batteries, and not all on the mains
   */
  besideLeaves?(written: Written, onBatteries: boolean): Written;
  /** The settings where a protocol is a mesh that floods, so that all who relay have to listen; left out: as they are written. */
  besideMeshes?(written: Written): Written;
  /** What brings nodes back into reach, beside what does with any radio: "take a slower radio.preset". */
  moreReach?(values: Settings): string;
  /** Whether nodes come out of deep sleep for each sample, where their boards have to boot then; left out: they sleep with memory on. */
  bootsForSamples?(values: Settings): boolean;
  /** What protocols may know of it while they are built; left out: nothing. @throws RadioError */
  toldProtocols?(spec: Spec): ToldProtocols;
  /**
   * Whether protocols can drive it as its own firmware does. What they send then goes on the air as it is, so that they encrypt it
   * themselves.
   */
  readonly isDrivable?: true;
  /** The network as a protocol's firmware sets its radios, where no setting says otherwise; left out: the same. */
  underFirmware?(spec: Spec, firmware: NonNullable<Protocol["firmware"]>): Spec;
  /** Under which boards run where a protocol has no firmware of its own; left out, and `undefined`: none that was measured. */
  usualFirmware?(spec: Spec): Protocol["firmware"];
  /** Left out: what is behind its gateways is the network of everybody. */
  readonly server?: NetworkServer<Spec>;
  /** The price of its messages, listed beside those of other radios; left out: only where a scenario has it. */
  readonly priced?: PricedDevice;
  /** How readings travel over it from boards that people buy; left out: nobody compares it with other radios. */
  readonly ways?: readonly RadioWay[];
}

/** A way for readings from a board that people buy. A radio has several where protocols use it in unlike ways. */
export interface RadioWay {
  /** As people call it: "ESP-NOW". */
  readonly name: string;
  /** By its name in scenarios. */
  readonly board: string;
  /** What has to be there beside the nodes: "a Wi-Fi router"; left out: another such board. */
  readonly gateway?: string;
  /** Whether a protocol's messages go this way. */
  carries(protocol: Protocol): boolean;
  /** How devices are set that speak to gateways only; left out: nodes also relay, and can choose how to listen. */
  readonly devices?: DeviceSetting;
  /** Defaults that decide much and that many people change; left out: none. */
  readonly others?: readonly OtherSetting[];
}

/** A setting by its path from the scenario's root, with its default and another value. */
export interface OtherSetting {
  readonly path: string;
  readonly usual: string;
  readonly value: string;
  /** "with a fixed address". */
  readonly words: string;
}

/** A setting by its path from the scenario's root, and what it tells people to do. */
export interface DeviceSetting {
  readonly path: string;
  readonly value: string | boolean;
  /** "sleep deeply in between". */
  readonly words: string;
}

/**
 * Over relays that know the way (`routes`), directly to a gateway with a network server behind it (`server`), or from neighbour to
 * neighbour, with few ways that work in both directions (`flood`).
 */
export type WayToGateway = "routes" | "server" | "flood";

/** A network whose devices speak to gateways only, and a server behind these that publishes what they say. */
export interface NetworkServer<Spec extends RadioSpec = RadioSpec> {
  /** Its devices and gateways at the same places; the same medium where it is one of these. @throws RadioError */
  mediumOf(spec: Spec): Spec;
  /** Settings for protocols that all suit such a network: they ask for one, unless the file has made that choice. */
  settingsFor(written: Written): Written;
}

/** Named as in the context that protocols are built with. */
export interface ToldProtocols {
  readonly symbolUs?: number;
  readonly hearsAfterSending?: boolean;
  readonly lorawanFrameBytes?: () => number;
  readonly forgetsConnections?: boolean;
  readonly missesDatagrams?: boolean;
  readonly hasUnsteeredChecks?: boolean;
}

/** A setting that favours some protocols. */
export interface DecisiveSetting {
  /** From the scenario's root, with points. */
  readonly path: string;
  /** Which way it can be moved, and what that does. */
  readonly change: string;
  readonly favours: string;
  /** The value, with its source, where a scenario leaves it to the board; `undefined` where it does not apply. */
  boardsValue?(board: Board, radio: Written): string | undefined;
}

/** What most decisive settings of radios favour. */
export const FEWER_FRAMES = "protocols that send fewer frames";

/** One device near a gateway. */
export interface PricedDevice {
  readonly title: string;
  readonly board: string;
  /** A name for each of the radio's settings, as a file would have them. */
  readonly settings: { readonly [name: string]: Written };
}

/** Fixes a radio's exact type. */
export function defineRadio<const G extends Parameters, Spec extends RadioSpec>(
  radio: RadioModel<Values<G>, Spec, G>,
): RadioModel<Values<G>, Spec, G> {
  return radio;
}
