/** Stub for report pages, which accept no uploads; only the simulator's own page does. */
export function isUploadRequest(): false {
  return false;
}

/** Never called: see {@link isUploadRequest}. */
export async function handleUploadRequest(): Promise<void> {}
