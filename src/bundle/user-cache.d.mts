export function defaultCacheFolder(system?: Pick<NodeJS.Process, "env" | "platform">): string;
