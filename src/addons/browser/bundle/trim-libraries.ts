/** Removes the files and passages of libraries that a page never executes, but that tree shaking cannot remove. The libraries' versions are pinned. */
import type { Plugin } from "rolldown";

const exporting = (value: string): string => `module.exports = ${value};`;
const declaring = (...names: string[]): string => names.map((name) => `export const ${name} = undefined;`).join("");

/** The replacing code, by path in `node_modules`. */
const REPLACEMENTS: { readonly [file: string]: string } = {
  // Feature tests and polyfills for old engines.
  "@stdlib/array-float64/lib/index.js": exporting("Float64Array"),
  "@stdlib/array-uint8/lib/index.js": exporting("Uint8Array"),
  "@stdlib/array-uint16/lib/index.js": exporting("Uint16Array"),
  "@stdlib/array-uint32/lib/index.js": exporting("Uint32Array"),
  "@stdlib/utils-define-property/lib/index.js": exporting("Object.defineProperty"),
  // Without it, protobufjs returns plain numbers, to which `readInt64` converts anyway.
  "long/umd/index.js": exporting("null"),
  "protobufjs/src/rpc.js": exporting("null"),
  "protobufjs/src/util/eventemitter.js": exporting("null"),
  // Our messages hold bytes, never base64 text.
  "protobufjs/src/util/base64.js": exporting("null"),
  "protobufjs/src/util/aspromise.js": exporting("null"),
  // Scenarios are read with the core schema, and without tags or a reviver.
  "yaml/browser/dist/doc/applyReviver.js": declaring("applyReviver"),
  "yaml/browser/dist/schema/json/schema.js": declaring("schema"),
  "yaml/browser/dist/schema/yaml-1.1/schema.js": declaring("schema"),
  "yaml/browser/dist/schema/yaml-1.1/binary.js": declaring("binary"),
  "yaml/browser/dist/schema/yaml-1.1/omap.js": declaring("omap"),
  "yaml/browser/dist/schema/yaml-1.1/pairs.js": declaring("pairs"),
  "yaml/browser/dist/schema/yaml-1.1/set.js": declaring("set"),
  "yaml/browser/dist/schema/yaml-1.1/timestamp.js": declaring("timestamp", "intTime", "floatTime"),
};

/** The bodies of the branches for MQTT 5. */
const MQTT_5_BRANCHES = /(?<=^( +)if \((?:this\.settings\.protocolV|protocolV|v)ersion === 5\) \{\n).*?(?=^\1\})/gms;
const WRAPPER_METHODS = /^ {2}(\[(Hash|Equal)\.symbol\]|toString|toJSON)\(.*?^ {2}\},?$/gms;

/** The passages to remove, by path in `node_modules`. */
type Cuts = { readonly [file: string]: readonly RegExp[] };

const CUTS: Cuts = {
  // No codec uses a Buffer for 64-bit, signed or variable-length integers, to swap words, to order bytes, or as JSON. Only the 64-bit methods throw these errors.
  "buffer/index.js": [
    /^Buffer\.prototype\.(read|write)Big.*?^\}\)$/gms,
    /^Buffer\.prototype\.(read|write)(Uint|Int\d*)[BL]E =.*?^\}$/gms,
    /^Buffer\.prototype\.(swap32|swap64|compare|toJSON) =.*?^\}$/gms,
    // Nor for floats.
    /^Buffer\.prototype\.(read|write)(Float|Double)[BL]E =.*?^\}$/gms,
    /^const ieee754 = .*$/m,
    /^\/\/ CUSTOM ERRORS.*?(?=^\/\/ CHECK FUNCTIONS)/ms,
  ],
  // Quantities use Effect's decimals, but never hash, compare or print their wrappers.
  "effect/dist/BigDecimal.js": [/^ {2}\[(Hash|Equal)\.symbol\]\(.*?^ {2}\},$/gms],
  "effect/dist/internal/core.js": [WRAPPER_METHODS],
  "effect/dist/internal/option.js": [WRAPPER_METHODS],
  "effect/dist/internal/result.js": [WRAPPER_METHODS],
  // Our MQTT is version 3.1.1. The parser gets one packet at a time, so only a CONNECT can claim version 5.
  "mqtt-packet/writeToStream.js": [/^function ((get|write)Propert|auth ).*?^\}$/gms, MQTT_5_BRANCHES],
  "mqtt-packet/parser.js": [MQTT_5_BRANCHES, /(?<=Not supported auth packet[^\n]*\n {4}\}\n).*?(?=^ {2}\})/ms],
  "mqtt-packet/constants.js": [/^protocol\.MQTT5_\w+ = .*?^\}$/gms],
  // That parser only appends, reads and consumes.
  "bl/BufferList.js": [
    /^BufferList\.prototype\.(_reverseOffset|getBuffers|shallowSlice|duplicate|prepend|_prependBuffer|indexOf|_match) =.*?^\}$/gms,
  ],
  // Of packed fields, our codecs only read floats.
  "protobufjs/src/reader.js": [/^Reader\.prototype\.(\w+(32|64)|bool|double)s = function.*?^\};$/gms],
  "protobufjs/src/writer.js": [/^Writer\.prototype\.(\w+(32|64)|bool|double|float)s = function.*?^\};$/gms],
  // For generated code.
  "protobufjs/src/util/minimal.js": [
    /^util\.(rawField|long(To|From)Hash|\w+FromKey|makeProp|lcFirst|oneOf\w+) = function.*?^\};$/gms,
  ],
  // For engines without typed arrays.
  "protobufjs/src/util/float.js": [/ else \(function\(\) \{.*?^ {4}\}\)\(\);/gms],
};

const YAML_WRITING = [
  /^ {4}(toString|tagString|clone|static from|create(Alias|Node|Pair)|\w+In|delete|set|hasAllNullValues|stringify)\(.*?^ {4}\}$/gms,
  /^ {4}(createNode|stringify): .*[^{\n]$/gm,
];

/** A report's page reads YAML, but neither edits nor writes it. */
const READ_ONLY_YAML: Cuts = {
  ...Object.fromEntries(
    Object.entries({
      doc: ["Document", "directives"],
      nodes: ["Collection", "Node", "Pair", "YAMLMap", "YAMLSeq"],
      "schema/common": ["map", "seq", "string"],
      "schema/core": ["bool", "float", "int"],
    }).flatMap(([folder, names]) => names.map((name) => [`yaml/browser/dist/${folder}/${name}.js`, YAML_WRITING])),
  ),
  // `parseYaml` resolves aliases and words errors itself.
  "yaml/browser/dist/nodes/Alias.js": [/^ {4}(resolve|toJSON|toString)\(.*?^ {4}\}$/gms],
  "yaml/browser/dist/public-api.js": [/^ {4}if \(prettyErrors && lineCounter\) \{.*?^ {4}\}$/ms],
  // Our keys are never collections.
  "yaml/browser/dist/nodes/addPairToJSMap.js": [/^ {4}if \(isNode\(key\) && ctx\?\.doc\).*?^ {4}\}$/ms],
};

const pathInPackages = (id: string): string => id.replaceAll("\\", "/").split("/node_modules/").at(-1)!;

/** The plugin for the engine of a page. */
export function trimLibrariesPlugin({ writesYaml }: { readonly writesYaml: boolean }): Plugin {
  const cuts = writesYaml ? CUTS : { ...CUTS, ...READ_ONLY_YAML };
  return {
    name: "trim-libraries",
    load: {
      filter: { id: /node_modules/ },
      handler: (id) => REPLACEMENTS[pathInPackages(id)],
    },
    transform: {
      filter: { id: /node_modules/ },
      handler: (code, id) => cuts[pathInPackages(id)]?.reduce((rest, cut) => rest.replace(cut, ""), code),
    },
  };
}
