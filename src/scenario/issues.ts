import type * as SchemaIssue from "effect/SchemaIssue";
import { formatAlternatives, didYouMean, type InvalidValue, type InvalidSetting } from "./fault.ts";

type Path = readonly (string | number)[];

/** Flattens a schema issue into errors with their setting paths, in order. */
export function flattenIssue(issue: SchemaIssue.Issue): InvalidSetting[] {
  const errors: InvalidSetting[] = [];
  collectErrors(issue, [], errors);
  return errors;
}

function collectErrors(issue: SchemaIssue.Issue, path: Path, errors: InvalidSetting[]): void {
  switch (issue._tag) {
    case "Pointer":
      collectErrors(issue.issue, [...path, ...(issue.path as Path)], errors);
      return;
    case "Composite":
      for (const inner of issue.issues) collectErrors(inner, path, errors);
      return;
    case "Filter":
    case "Encoding":
      collectErrors(issue.issue, path, errors);
      return;
    case "UnexpectedKey":
      errors.push({ path, about: "key", ...unknownKeyError(String(path[path.length - 1]), issue) });
      return;
    case "MissingKey":
    case "InvalidValue":
      errors.push({ path, about: "value", ...attachedError(issue.annotations) });
      return;
    default:
      errors.push({ path, about: "value", expected: "another value" });
  }
}

/** Inverse of {@link toSchemaIssue}. */
function attachedError(annotations: { readonly [key: string]: unknown } | undefined): InvalidValue {
  return (annotations?.fault as InvalidValue | undefined) ?? { expected: "another value" };
}

function unknownKeyError(key: string, issue: SchemaIssue.UnexpectedKey): InvalidValue {
  const known =
    issue.ast._tag === "Objects" ? issue.ast.propertySignatures.map((property) => String(property.name)) : [];
  const expected = known.length === 0 ? "no settings" : formatAlternatives(known);
  const hint = didYouMean(key, known);
  return { found: "an unknown key", expected, ...(hint !== undefined && { hint }) };
}
