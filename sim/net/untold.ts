/** Token of frames whose outcome is not needed. Radios count their internal tokens down from −1, so the minimum 32-bit integer is free. */
export const UNTRACKED_TOKEN = -2_147_483_648;
