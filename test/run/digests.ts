/**
 * The digests of the scenarios that ship: an optimisation changes none of them. A change of behaviour changes some, and
 * says so in its commit; `node test/support/print-digests.ts` prints them anew.
 */
export const DIGESTS: { readonly [scenario: string]: { readonly [protocol: string]: string } } = {
  "line-of-ten": {
    resonance: "bfce5515365e943b",
    deadband: "626a15fe2be7db96",
    "send-all": "162d0a6880c5fb91",
  },
  "published-benchmark": {
    mqtt: "5b455a3f74c147ae",
    "send-all": "f18b5f0ba7828acd",
    deadband: "60e740fe49059a5a",
    "resonance-oracle": "66362b234a404d04",
    resonance: "0fa81ee7cbf862ee",
  },
  "machine-temperature": {
    mqtt: "af099cf5d916a9a4",
    "mqtt-deadband": "6632ee90ab9aa795",
    deadband: "a431ba6452ede6c2",
    resonance: "52d9b32954f0f4ae",
    "resonance-tree": "ff73dd22e0a74bec",
  },
  "factory-hall": {
    mqtt: "7585e396370600cd",
    "mqtt-compact": "9bb4be7be5132df8",
    "mqtt-deadband-compact": "d97dd1dd55052ef7",
    "mqtt-deadband": "482a442660c7eba4",
    "mqtt-sn": "c1ae15632ad37adb",
    coap: "9075d5df87bc1839",
    deadband: "d58ffbff0bf759b8",
    resonance: "4e95b7eba7e66d34",
    "resonance-tree": "baece147785508d6",
  },
  "battery-hall": {
    mqtt: "3207cdc52e2d30db",
    "mqtt-compact": "98d9e3e605c8f010",
    "mqtt-deadband-compact": "be600790052ea70c",
    "mqtt-deadband": "66f2861c17cd02b5",
    "mqtt-sn": "a7dac48c5fc313e3",
    coap: "418f090f84b00bef",
    deadband: "df7262ac4459f218",
    resonance: "00679dafbc64b963",
    "resonance-tree": "a6596db31961ccb5",
  },
  "por-locking": {
    resonance: "ec94ca7a2806fce7",
    "resonance-por": "2d9e83d23da96a63",
    "beacons-only": "be5621a9101224bf",
  },
  "burst-parity": {
    neither: "d9608612f2cd60e7",
    parity: "e5173f993bd877b7",
    retransmission: "efd5e250d7731743",
    both: "ea1e7922af9d841a",
  },
  alignment: {
    "mqtt-deadband": "00fea7dc1e79a5f6",
    resonance: "226076ac9b371a7f",
    "resonance-i8": "b7fe925857e63ec3",
    "resonance-aligned": "da5ab97a3f6acd95",
    "encoders-replaced": "a60a16ae784cf837",
  },
  "machine-messages": {
    mqtt: "ea9d0d0c10987b8a",
    "mqtt-without-duplicates": "deaebe00ee314c50",
    resonance: "9c2d415639a25b1a",
    "resonance-tree": "6f300331e6a2a598",
  },
  "town-mesh": {
    meshtastic: "f8f1b73cf4d45ced",
    "meshtastic-quiet": "2c92977273b029d7",
    meshcore: "7e30c3c922e2d3b2",
    "meshcore-quiet": "8e6d5425299a3d27",
    resonance: "22583c5932a20674",
  },
  "lorawan-field": {
    lorawan: "c65c44e38bc6f50e",
    "lorawan-chirpstack": "b3a4103bc6941ada",
    "lorawan-confirmed": "1e5f10f8323ab60f",
    "lorawan-changes": "f4999abd061c6c1b",
  },
};
