/** Accelerator models available to a scenario, by kind. */
import { cortexM4, cortexM33 } from "./cortex.ts";
import { cpu } from "./cpu.ts";
import { esp32S3 } from "./esp32-s3.ts";
import { mcuDsp } from "./mcu-dsp.ts";
import { slimLlama } from "./slim-llama.ts";
import { bitnetCpu, jetsonOrinNano, raspberryPi5 } from "./small-computers.ts";
import { memristor, tellme, tereffic } from "./ternary-chips.ts";

export const acceleratorCatalogue = {
  cpu,
  "mcu-dsp": mcuDsp,
  "cortex-m4": cortexM4,
  "cortex-m33": cortexM33,
  "esp32-s3": esp32S3,
  "slim-llama": slimLlama,
  tereffic,
  tellme,
  "raspberry-pi-5": raspberryPi5,
  "jetson-orin-nano": jetsonOrinNano,
  "bitnet-cpu": bitnetCpu,
  memristor,
};
