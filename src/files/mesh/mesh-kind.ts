/** A reader for one mesh file format. */
import type { Mesh } from "../site/mesh.ts";
import type { MeshText } from "./mesh-text.ts";

export interface MeshFormat {
  /** Display name for messages: "Meshtastic's NeighborInfo". */
  readonly name: string;
  /** Detects the format by features unique to it. */
  is(file: MeshText): boolean;
  /**
   * Parses the mesh. Links may refer to unlisted nodes.
   * @throws SettingError if the content is invalid
   */
  read(file: MeshText): Mesh;
}
