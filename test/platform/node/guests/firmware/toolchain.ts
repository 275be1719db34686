/** Which parts of the firmware toolchain are installed. */
import { SYSTEM_TOOLS } from "../../../../../src/tools/system-tools.ts";

export const hasClang = SYSTEM_TOOLS.clang.isInstalled();
export const hasBinaryen = hasClang && SYSTEM_TOOLS.Binaryen.isInstalled();
export const hasLibcxx = hasClang && SYSTEM_TOOLS["libc++"].isInstalled();

/** A suite's title, with the reason if the suite is skipped. */
export const titled = (title: string, isAvailable = hasClang) =>
  isAvailable ? title : `${title} (skipped: install the packages named in scenarios/firmware/Makefile)`;
