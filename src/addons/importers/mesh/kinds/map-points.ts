/** Reads named points from KML and GPX map files. Their own fields, such as a floor or role, are read like a table's columns. */
import { shapeNotes } from "../../../../../models/data/site/json-nodes.ts";
import type { Mesh, SiteNote } from "../../../../../models/data/site/mesh.ts";
import type { NodeRecord } from "../../../../../models/data/site/position-records.ts";
import { readRecords } from "../../../../../models/data/site/position-table.ts";
import { namesRole } from "../../../../../models/data/site/role-labels.ts";
import { childText, findElements, type XmlElement } from "../../xml.ts";
import type { MeshFormat } from "../mesh-format.ts";

export const kml: MeshFormat = {
  name: "KML",
  matches: ({ xml }) => xml?.name === "kml",
  read({ xml }) {
    const marks = findElements(xml, "Placemark");
    const shapes: string[] = [];
    const records = marks.flatMap((mark, i) => {
      const where = `placemark ${i + 1}`;
      const has = (name: string) => findElements(mark, name).length > 0;
      const [point, ...others] = findElements(mark, "Point");
      if (others.length > 0) shapes.push(`the further points of ${where}`);
      if (point === undefined && has("Polygon")) shapes.push(where);
      if (point === undefined && ["Polygon", "LineString", "Track"].some(has)) return [];
      const [longitude, latitude, heightM] =
        point === undefined ? [] : childText(point, "coordinates").split(",").map(Number.parseFloat);
      const data = [...findElements(mark, "Data"), ...findElements(mark, "SimpleData")];
      const fields = Object.fromEntries(
        data.map((element) => [element.attributes.name, childText(element, "value") || element.text]),
      );
      // An unknown height is written as 0.
      return toRecord(mark, where, { longitude, latitude, ...(heightM ? { altitude: heightM } : {}) }, fields);
    });
    return toMesh(records, "KML", shapeNotes(shapes, findElements(xml, "LineString").length));
  },
};

export const gpx: MeshFormat = {
  name: "GPX",
  matches: ({ xml }) => xml?.name === "gpx",
  read({ xml }) {
    const records = [...findElements(xml, "wpt"), ...findElements(xml, "rtept")].map((point, i) => {
      const { lon: longitude, lat: latitude } = point.attributes;
      const extensions = findElements(point, "extensions").flatMap(({ children }) =>
        children.flatMap((child) => [child, ...child.children]),
      );
      // GPX has no other element for a role, but most types are symbols of a map.
      const type = childText(point, "type");
      const fields = {
        ...(namesRole(type) && { role: type }),
        ...Object.fromEntries(extensions.map(({ name, text }) => [name, text])),
      };
      return toRecord(point, `waypoint ${i + 1}`, { longitude, latitude, altitude: childText(point, "ele") }, fields);
    });
    return toMesh(records, "GPX", []);
  },
};

/** The format's own name and position come first and last, to prevail over fields in any spelling. */
function toRecord(element: XmlElement, where: string, position: object, fields: object): NodeRecord {
  const own = { name: childText(element, "name") || where, ...position };
  return { where, fields: { ...own, ...fields, ...own } };
}

function toMesh(records: readonly NodeRecord[], format: string, positionNotes: SiteNote[]): Mesh {
  return { nodes: readRecords(records, format, positionNotes), links: [], positionNotes };
}
