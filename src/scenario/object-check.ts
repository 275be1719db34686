/** Types by which the compiler finds misspelt names in a scenario object, and the forms of users' modules, which it leaves open. */

export type ModulePath = `${string}.${"" | "c" | "m"}${"j" | "t"}s`;

/** A module with its own settings. */
export type Module = { from: string; kind?: never; [setting: string]: unknown };

/** A protocol in a module, a program or firmware. */
export type ProtocolFile = ModulePath | { from: string } | { program: unknown } | { firmware: unknown };

/** The same with its own settings, or one that the option `protocols` supplies. */
export type CustomProtocol = ModulePath | { kind?: never; [setting: string]: unknown } | null | undefined;

/** Plain data in which no part is `unknown`, or an unconstrained type parameter. */
export type KnownValue = string | { readonly [key: string]: KnownPart };
type KnownPart = KnownValue | number | boolean | null | undefined | readonly KnownPart[];

/**
 * A type that `Given` fits unless it has a key or a word that `Expected` lacks. Unlike `Expected` itself, it admits what the compiler
 * cannot know, such as a `string` for a kind or a `Record<string, unknown>` for a section.
 * It selects by index, which the compiler resolves by the constraint where `Given` is a caller's type parameter.
 */
export type SpellChecked<Given, Expected> = {
  right: Given;
  wrong: Corrected<Given, Expected>;
}[Spelling<Given, Expected>];

type Spelling<Given, Expected> = Given extends Corrected<Given, Expected> ? "right" : "wrong";

type HasNames<Expected> = [Extract<Expected, string extends Expected ? object : object | string>] extends [never]
  ? false
  : true;

type Corrected<Given, Expected> =
  HasNames<Expected> extends false
    ? unknown
    : Given extends string
      ? // Only a literal makes a required key.
        Record<never, never> extends Record<Given, true>
        ? string
        : Expected
      : Given extends readonly unknown[]
        ? { readonly [I in keyof Given]: SpellChecked<Given[I], Extract<Expected, readonly unknown[]>[number]> }
        : Given extends { from: ModulePath } | { program: unknown } | { firmware: unknown }
          ? Given
          : Given extends object
            ? CorrectedMembers<Given, FormsFor<Given, Exclude<Extract<Expected, object>, readonly unknown[]>>>
            : Given;

type CorrectedMembers<Given, Forms> = {
  [Key in keyof Given]: string extends Key
    ? unknown
    : [Member<Forms, Key>] extends [never]
      ? `unknown setting: ${Key & string}` | undefined
      : SpellChecked<Given[Key], Member<Forms, Key>>;
};

type Member<Form, Key> = Form extends unknown ? (Key extends keyof Form ? Form[Key] : never) : never;

/** The forms that an object's `kind` or `from` selects; all of them if that is misspelt or absent, since an override may supply it. */
type FormsFor<Given, Forms> = [Selected<Given, Forms>] extends [never] ? Forms : Selected<Given, Forms>;

type Selected<Given, Form> = Form extends { from: string }
  ? "from" extends keyof Given
    ? Module
    : never
  : "kind" extends keyof Given
    ? [Given["kind"] & Member<Form, "kind"> & string] extends [never]
      ? never
      : Form
    : Form;
