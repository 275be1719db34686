/** Where the claims were published. */

const RESONANCE = "nick-yudin/resonance-protocol";
const FRAMES = "ryssroad/resonant.layer-chan.tun";

export const SOURCES = {
  resonance: `${RESONANCE}, README.md, December 2025`,
  earlyResonance: `${RESONANCE}, README.md, version of 2 December 2025`,
  demo: `${RESONANCE}, reference_impl/python/quick_demo.py, December 2025`,
  reference: `${RESONANCE}, reference_impl/python/readme.md, December 2025`,
  earlyReference: `${RESONANCE}, reference_impl/python/readme.md, version of 1 December 2025`,
  benchmark: `${RESONANCE}, reference_impl/python/benchmarks/README.md, December 2025`,
  frames: `${FRAMES}, README.md, November 2025`,
  pitch: `${FRAMES}, PITCH.ru.md, November 2025`,
  por: "SemeAIPletinnya/proof-of-resonance-online, README.md, December 2025",
} as const;
