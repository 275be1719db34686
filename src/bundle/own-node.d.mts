export function nodeBuilds(): { readonly [name: string]: string };
export function provideOwnNode(mayDownload: boolean): string | undefined;
