/** Stand-ins for the `effect` types in the library's declarations, which need only a schema's value type. */

interface Schema<Type> {
  readonly Type: Type;
}

type Any = Schema<unknown>;

export type String = Schema<string>;
export type Number = Schema<number>;
export type Literal<Value> = Schema<Value>;
export type NullOr<Inner extends Any> = Schema<Inner["Type"] | null>;
export type $Array<Item extends Any> = Schema<readonly Item["Type"][]>;
export type $Record<Key extends Schema<string>, Value extends Any> = Schema<{
  readonly [key in Key["Type"]]: Value["Type"];
}>;
export type Struct<Fields extends { readonly [name: string]: Any }> = Schema<{
  readonly [name in keyof Fields]: Fields[name]["Type"];
}>;
export type Result<Success, Failure> =
  { readonly _tag: "Success"; readonly success: Success } | { readonly _tag: "Failure"; readonly failure: Failure };
