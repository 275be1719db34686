/** An append-only log of numeric records, each of which belongs to one node. */
import { bisectFirst } from "../statistics/bisect.ts";

const NONE = -1;

/** All nodes share one array, since a growing list for each slows a large flood. A record is known by its place in that array. */
export class NodeLog {
  /** Field `f` of the record at place `p` is `values[p + f]`. An append may replace the array. */
  values: Float64Array;
  private length = 0;
  /** The number of a record's fields. They are followed by the place of its node's previous record. */
  private readonly fields: number;
  private readonly latest: Int32Array;
  /** The places of a node's records, ascending; listed on demand. */
  private readonly places: (number[] | undefined)[] = [];

  constructor(nodes: number, fields: number) {
    this.values = new Float64Array(fields + 1);
    this.fields = fields;
    this.latest = new Int32Array(nodes).fill(NONE);
  }

  /** Adds a record, and returns its place. */
  append(node: number): number {
    const at = this.length;
    if (at === this.values.length) {
      const grown = new Float64Array(2 * at);
      grown.set(this.values);
      this.values = grown;
    }
    this.values[at + this.fields] = this.latest[node];
    this.latest[node] = at;
    this.length += this.fields + 1;
    return at;
  }

  latestOf(node: number): number {
    return this.latest[node];
  }

  /** The places of a node's records, and the index of the first whose field has reached a value. That field must never fall. */
  seek(node: number, field: number, value: number): [places: readonly number[], first: number] {
    const listed = this.places[node];
    const places = listed?.at(-1) === this.latest[node] ? listed : this.listPlaces(node);
    return [places, bisectFirst(-1, places.length, (i) => this.values[places[i] + field] >= value)];
  }

  private listPlaces(node: number): number[] {
    const places: number[] = [];
    for (let at = this.latest[node]; at !== NONE; at = this.values[at + this.fields]) places.push(at);
    this.places[node] = places.reverse();
    return places;
  }
}
