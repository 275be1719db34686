/** A small example of each mesh format, with its expected nodes and links. */
export interface Example {
  readonly text: string;
  /** Names of the nodes, in the order of the file. */
  readonly nodes: readonly string[];
  /** "receiver < sender: quality" */
  readonly links: readonly string[];
  /** Position of the first node that has one: x, y and height. */
  readonly place?: readonly (number | undefined)[];
}

const json = (value: unknown): string => JSON.stringify(value, null, 2);

const frame = (rows: readonly (readonly string[])[]): string =>
  rows.map((cells) => `│ ${cells.join(" │ ")} │\n├───┼───┤`).join("\n");

const xml = (body: string): string => `<?xml version="1.0" encoding="UTF-8"?>\n<!-- saved today -->\n${body}`;

export const EXAMPLES: { readonly [kind: string]: Example } = {
  "the output of meshtastic --info": {
    text: `Connected to radio\n\nOwner: Roof (ROOF)\nMy info: { "myNodeNum": 1 }\n\nNodes in mesh: ${json({
      "!00000001": {
        num: 1,
        user: { id: "!00000001", longName: "Roof {1}", shortName: "ROOF", role: "ROUTER" },
        snr: 0,
      },
      "!00000002": {
        num: 2,
        user: { id: "!00000002", longName: "Barn", shortName: "BARN" },
        position: { latitude: 48.5, longitude: 16.25, altitude: 230 },
        snr: -7.5,
        hopsAway: 0,
      },
      "!00000003": { num: 3, user: { id: "!00000003", longName: "Mill", shortName: "MILL" }, snr: 3, hopsAway: 2 },
    })}\n\nPreferences: { "lora": {} }\n`,
    nodes: ["Roof {1}", "Barn", "Mill"],
    links: ["Roof {1} < Barn: snr -7.5"],
    place: [16.25, 48.5, 230],
  },
  "the output of meshtastic --nodes": {
    text: `Connected to radio\n╒═══╤═══╕\n${frame([
      ["N", "User", "ID", "AKA", "Hardware", "Latitude", "Longitude", "Altitude", "Battery"],
      ["1", "Tower", "!da5a1234", "TOWE", "HELTEC_V3", "49.8162°", "9.9548°", "341m", "Powered"],
      ["2", "Lost", "!da5a1235", "LOST", "RAK4631", "N/A", "N/A", "N/A", "80%"],
    ])}`,
    nodes: ["Tower", "Lost"],
    links: [],
    place: [9.9548, 49.8162, 341],
  },
  "Meshtastic's NeighborInfo": {
    text: [
      { from: 16, payload: { node_id: 16, neighbors: [{ node_id: 17, snr: -3.5 }] }, type: "neighborinfo" },
      { from: 17, payload: { node_id: 17, neighbors: [{ node_id: 255, snr: 6 }] }, type: "neighborinfo" },
    ]
      .map((report) => `${JSON.stringify(report)}\r\n`)
      .join(""),
    nodes: ["!00000010", "!00000011", "!000000ff"],
    links: ["!00000010 < !00000011: snr -3.5", "!00000011 < !000000ff: snr 6"],
  },
  "data from a Meshtastic node map": {
    text: json({
      16: { longName: "Tower", shortName: "TO", hwModel: "RAK4631", latitude: 483012000, longitude: 161021000 },
      17: { longName: "Roof", shortName: "RO", hwModel: "TBEAM", neighbors: { 16: { snr: -4.25, updated: 1 } } },
    }),
    nodes: ["Tower", "Roof"],
    links: ["Roof < Tower: snr -4.25"],
    place: [16.1021, 48.3012, undefined],
  },
  "MeshCore's contacts or map": {
    text: json({
      ab00: { public_key: "ab00", adv_name: "Tower", adv_lat: 48.5, adv_lon: 16.25, type: 2 },
      ab01: { public_key: "ab01", adv_name: "Tower", adv_lat: 0, adv_lon: 0, type: 1 },
    }),
    nodes: ["Tower (ab00)", "Tower (ab01)"],
    links: [],
    place: [16.25, 48.5, undefined],
  },
  "Zigbee2MQTT's network map": {
    text: json({
      data: {
        type: "raw",
        value: {
          nodes: [
            { friendlyName: "Coordinator", ieeeAddr: "0x00", type: "Coordinator" },
            { friendlyName: "Plug", ieeeAddr: "0x01", type: "Router" },
          ],
          links: [
            { lqi: 255, relationship: 2, source: { ieeeAddr: "0x01" }, target: { ieeeAddr: "0x00" } },
            { lqi: 100, relationship: 4, sourceIeeeAddr: "0x00", targetIeeeAddr: "0x01" },
          ],
        },
      },
      status: "ok",
    }),
    nodes: ["Coordinator", "Plug"],
    links: ["Coordinator < Plug: rssi -10"],
  },
  "ZHA's devices": {
    text: json([
      {
        ...{ ieee: "00:11", nwk: 0, name: "Stick", device_type: "Coordinator", power_source: "Mains" },
        neighbors: [{ ieee: "00:22", nwk: "0x1234", lqi: "255", relationship: "Child" }],
      },
      { ieee: "00:22", nwk: 4660, user_given_name: "Attic", device_type: "EndDevice", neighbors: [] },
    ]),
    nodes: ["Stick", "Attic"],
    links: ["Stick < Attic: rssi -10"],
  },
  "OpenThread's meshdiag topology": {
    text: [
      "> meshdiag topology",
      "id:02 rloc16:0x0800 ext-addr:8aa57d2c603fe16c ver:4 - me - leader - br",
      "    3-links:{ 46 }",
      "id:46 rloc16:0xb800 ext-addr:fe109d277e0175cc ver:4",
      "    1-links:{ 02 }",
      "Done",
    ].join("\n"),
    nodes: ["8aa57d2c603fe16c", "fe109d277e0175cc"],
    links: ["8aa57d2c603fe16c < fe109d277e0175cc: snr 20", "fe109d277e0175cc < 8aa57d2c603fe16c: snr 2"],
  },
  "an OpenThread neighbour or router table": {
    text: [
      "> neighbor table",
      "| Role | RLOC16 | Age | Avg RSSI | Last RSSI |R|D|N| Extended MAC     |",
      "+------+--------+-----+----------+-----------+-+-+-+------------------+",
      "|   C  | 0xcc01 |  96 |      -46 |       -47 |1|1|1| 1eb9ba8a6522636b |",
      "Done",
    ].join("\r\n"),
    nodes: ["this node", "1eb9ba8a6522636b"],
    links: ["this node < 1eb9ba8a6522636b: rssi -46"],
  },
  "NetJSON's NetworkGraph": {
    text: json({
      ...{ type: "NetworkGraph", protocol: "OLSR", metric: "ETX" },
      nodes: [{ id: "10.0.0.1", label: "roof" }, { id: "10.0.0.2" }],
      links: [{ source: "10.0.0.1", target: "10.0.0.2", cost: 4 }],
    }),
    nodes: ["roof", "10.0.0.2"],
    links: ["roof < 10.0.0.2: loss 0.5"],
  },
  KML: {
    text: xml(
      `<kml xmlns="http://www.opengis.net/kml/2.2"><Document><Folder><Placemark><name>Tower &amp; mill</name>
       <Point><coordinates> 16.25,48.5,0 </coordinates></Point></Placemark>
       <Placemark><name><![CDATA[Roof]]></name><Point><coordinates>16,48</coordinates></Point></Placemark>
       <Placemark><name>A path</name><LineString><coordinates>1,2 3,4</coordinates></LineString></Placemark></Folder></Document></kml>`,
    ),
    nodes: ["Tower & mill", "Roof"],
    links: [],
    place: [16.25, 48.5, undefined],
  },
  GPX: {
    text: xml(
      `<gpx version="1.1"><wpt lat="48.5" lon="16.25"><ele>230</ele><name>Tower</name></wpt>
       <wpt lat="48" lon="16"><name>Roof</name></wpt></gpx>`,
    ),
    nodes: ["Tower", "Roof"],
    links: [],
    place: [16.25, 48.5, 230],
  },
  "a simulation of Cooja": {
    text: xml(
      `<simconf><simulation><radiomedium>org.contikios.cooja.radiomediums.DirectedGraphMedium<edge><source>8</source>
       <dest>…DGRMDestinationRadio<radio>7</radio><ratio>0.75</ratio></dest></edge></radiomedium><motetype><mote><interface_config>org.contikios.cooja.interfaces.Position
       <x>33.2</x><y>12.5</y><z>0.0</z></interface_config><interface_config>…ContikiMoteID<id>7</id></interface_config></mote>
       <mote><interface_config>org.contikios.cooja.interfaces.Position<pos x="1" y="2"/></interface_config>
       <interface_config>…ContikiMoteID<id>8</id></interface_config></mote></motetype></simulation></simconf>`,
    ),
    nodes: ["mote-7", "mote-8"],
    links: ["mote-7 < mote-8: loss 0.25", "mote-8 < mote-7: loss 1"],
    place: [33.2, 12.5, undefined],
  },
  "a K7 trace of links": {
    text: [
      '{"location": "hall", "tx_length": 100, "node_count": 2, "channels": [11, 12]}',
      "datetime,src,dst,channel,mean_rssi,pdr,tx_count",
      "2026-01-11 16:33:07,18,19,11,-53.2,1.0,100",
      "2026-01-11 16:33:07,18,19,12,-60.1,0.5,100",
    ].join("\n"),
    nodes: ["19", "18"],
    // Over all channels, and then on each.
    links: ["19 < 18: loss 0.25", "18 < 19: loss 1", "19 < 18: loss 0", "19 < 18: loss 0.5"],
  },
};
