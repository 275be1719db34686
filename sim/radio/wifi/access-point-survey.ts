/** The access points that a station's probe requests would reach now. */
import { findLink, type RadioRows } from "../../net/air/power-rows.ts";
import { isUsable, type RadioField } from "../../net/reachability.ts";

export class AccessPointSurvey {
  private readonly isAccessPoint: readonly boolean[];
  /** Separate from the channel's rows, which must not change under a frame. */
  private readonly rows: RadioRows;
  private readonly good: RadioField;
  private readonly joinable: RadioField;

  constructor({ layer, rows }: RadioField, isAccessPoint: readonly boolean[], clock: { readonly nowUs: number }) {
    this.isAccessPoint = isAccessPoint;
    this.rows = { ...rows, ...rows.follow?.(clock), usesWeakLinks: new Uint8Array(rows.nodes) };
    this.good = { layer, rows: this.rows };
    // With fading, a moving station makes do with a weak link too.
    const usesWeakLinks = new Uint8Array(rows.nodes).fill(rows.fading === undefined ? 0 : 1);
    this.joinable = { layer, rows: rows.follow === undefined ? rows : { ...this.rows, usesWeakLinks } };
  }

  /** The access points that may receive a station, strongest first. */
  candidates(station: number): number[] {
    const { start, split, receiver, power, refresh } = this.rows;
    refresh?.(station);
    const links: number[] = [];
    for (let link = start[station]; link < split[station]; link++)
      if (this.isAccessPoint[receiver[link]]) links.push(link);
    return links.sort((a, b) => power[b] - power[a]).map((link) => receiver[link]);
  }

  /** Whether a link has this quality in both directions. */
  hasLink(station: number, accessPoint: number, quality: "good" | "joinable"): boolean {
    const { rows } = this;
    rows.refresh?.(station);
    rows.refresh?.(accessPoint);
    const link = findLink(rows, station, accessPoint);
    return link >= 0 && isUsable(this[quality], station, link);
  }
}
