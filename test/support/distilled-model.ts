/** A model file of version 1 with four invented rows. */
export const DISTILLED_MODEL = `{
  "format": "resonance-distilled-encoder",
  "version": 1,
  "settings": {"teacher":"sentence-transformers/all-MiniLM-L6-v2","revision":"1110a243fdf4706b3f48f1d95db1a4f5529b4d41","prompt":null,"pieces":4,"mask":null},
  "teacherVersion": "1110a243fdf4706b3f48f1d95db1a4f5529b4d41",
  "textHashes": [2740844652762715],
  "rows": [
    ["[UNK]",1,"000+"],
    ["pump",200,"+-00"],
    ["hot",100,"-0+0"],
    ["##ing",10,"0++0"]
  ]
}
`;
