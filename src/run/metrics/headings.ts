/** The headings that tables print instead of a metric's label, by its path. The registry accepts each as a name. */

export const SUMMARY_HEADINGS: { readonly [path: string]: string | undefined } = {
  // Of two metrics with one heading, it names the first.
  rmse: "error",
  nrmse: "error",
  overallRmse: "overall error",
  overallNrmse: "overall error",
  downS: "total downtime",
  meanCurrentA: "current",
  bytesOnAir: "on air",
};

export const SITE_HEADINGS = { siteHops: "site hops" };

/** In the table of trials, the totals of which its shares are taken. */
export const DENOMINATOR_HEADINGS: { readonly [path: string]: string | undefined } = {
  settledDeliveries: "deliveries due",
  events: "alarms due",
};

/** What a heading may add to a metric's name: "projected worst-case lifetime", "understood among 20 texts". */
export const HEADING_REMARK = /^(?:capped|projected) | among [\d,]+(?: to [\d,]+)? texts$/iu;

/** They name the part of Resonance first. */
export const PART_HEADINGS: { readonly [path: string]: string } = {
  sentShare: "filter sent",
  encodingS: "encoding",
  forwardsPerMessage: "gossip forwards",
  rejectedFrames: "V-Frames rejected",
  alignedShare: "alignment nodes",
  alignTimeS: "alignment after",
  "alignmentError.mean": "cosine error",
  lockedShare: "phase lock nodes",
  lockTimeS: "phase lock after",
};

/** Every heading with the path of its metric. */
export const ALL_HEADINGS = [SUMMARY_HEADINGS, SITE_HEADINGS, DENOMINATOR_HEADINGS, PART_HEADINGS]
  .flatMap((headings) => Object.entries(headings))
  .map(([path, heading]) => [heading!, path] as const);
