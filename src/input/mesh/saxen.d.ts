/** Types for the parts of saxen used here; the package ships none. */
declare module "saxen" {
  type Decode = (text: string) => string;

  export class Parser {
    on(
      event: "openTag",
      take: (name: string, attributes: () => { readonly [name: string]: unknown }, decode: Decode) => void,
    ): this;
    on(event: "closeTag", take: (name: string) => void): this;
    on(event: "text", take: (text: string, decode: Decode) => void): this;
    on(event: "cdata", take: (text: string) => void): this;
    on(event: "error", take: (error: Error) => void): this;
    parse(xml: string): void;
  }
}
