/** Model-written texts on which sentence models are compared with Python. After a change, run `pin-sentence-vectors.ts`. */
export const SENTENCE_TEXTS = {
  plain: "The pump is running hot.",
  alarm: "ALARM 4711: oil pressure below 1.5 bar on gearbox B",
  empty: "",
  blank: " \t\r\n",
  punctuation: "  won't start… “again” — $7+2^3  ",
  accents: "Kühlwasser heiß, vanne ferme\u0301e, İZMİR",
  stackedAccents: "nhie\u0323\u0302t đo\u0323\u0302 cao",
  finalSigma: "ΚΙΝΔΥΝΟΣ ΠΥΡΟΣ, κίνδυνος",
  chinese: "电机过热 valve𠮷shut",
  scripts: "Клапан закрыт ハ\u3099ルブ 밸브 صمام वाल्व น้ำรั่ว",
  symbols: "ＳＴＯＰ ﬂow ¼ m³ 80 ℃ 🔥 👩‍🔧",
  invisible: "a\u200bb\u00a0c\u00add\ufeff nul\x00 \x1b[31mred\u0085end",
  specialTokens: "[SEP] [MASK] [PAD] <s> <pad> <mask> pump",
  objectKeys: "constructor __proto__ toString",
  longWord: `valve ${"z".repeat(150)}`,
  overlong: Array.from({ length: 90 }, (_, at) => `Pump ${at} is ${at % 3 ? "hot" : "leaking"} again.`).join(" "),
};
