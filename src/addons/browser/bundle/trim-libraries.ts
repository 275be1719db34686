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

const WRAPPER_METHODS = /^ {2}(\[(Hash|Equal)\.symbol\]|toString|toJSON)\(.*?^ {2}\},?$/gms;

/** The passages to remove, by path in `node_modules`. */
const CUTS: { readonly [file: string]: readonly RegExp[] } = {
  // No codec uses a Buffer for 64-bit, signed or variable-length integers, to swap words, to order bytes, or as JSON. Only the 64-bit methods throw these errors.
  "buffer/index.js": [
    /^Buffer\.prototype\.(read|write)Big.*?^\}\)$/gms,
    /^Buffer\.prototype\.(read|write)(Uint|Int\d*)[BL]E =.*?^\}$/gms,
    /^Buffer\.prototype\.(swap32|swap64|compare|toJSON) =.*?^\}$/gms,
    /^\/\/ CUSTOM ERRORS.*?(?=^\/\/ CHECK FUNCTIONS)/ms,
  ],
  // Quantities use Effect's decimals, but never hash, compare or print their wrappers.
  "effect/dist/BigDecimal.js": [/^ {2}\[(Hash|Equal)\.symbol\]\(.*?^ {2}\},$/gms],
  "effect/dist/internal/core.js": [WRAPPER_METHODS],
  "effect/dist/internal/option.js": [WRAPPER_METHODS],
  "effect/dist/internal/result.js": [WRAPPER_METHODS],
  // Our MQTT is version 3.1.1, whose packets have no properties to write.
  "mqtt-packet/writeToStream.js": [/^function (get|write)Propert.*?^\}$/gms],
  // For engines without typed arrays.
  "protobufjs/src/util/float.js": [/ else \(function\(\) \{.*?^ {4}\}\)\(\);/gms],
};

const pathInPackages = (id: string): string => id.replaceAll("\\", "/").split("/node_modules/").at(-1)!;

export const trimLibrariesPlugin: Plugin = {
  name: "trim-libraries",
  load: {
    filter: { id: /node_modules/ },
    handler: (id) => REPLACEMENTS[pathInPackages(id)],
  },
  transform: {
    filter: { id: /node_modules/ },
    handler: (code, id) => CUTS[pathInPackages(id)]?.reduce((rest, cut) => rest.replace(cut, ""), code),
  },
};
