export const BUNDLE: string;
export const STATE: string;
export function bundledOrSource(source: string): URL;
export function digestOfSources(): string;
export function isDesktopFile(name: string): boolean;
export function isToRun(bundle: string): boolean;
export function stateOfSources(): string;
export const PACKAGE_ROOT: string;
