/** Browser stubs for protocols with their own MAC: only users' modules and firmware have one, and pages run neither. */
export const checkOwnMac = (): undefined => undefined;
export const ownMacWarnings = (): readonly never[] => [];
export const interceptOwnMacs = undefined;
export const bareMedium = undefined;
export const withoutMac = undefined;
