/* Each node reports its latest reading to the gateway at a fixed interval, hop by hop. */
#include "resonance.h"

typedef struct __attribute__((packed)) { uint64_t time_ms; float value; uint16_t origin; uint8_t hops_left; } report_t;

static uint32_t interval_ms, reported_at;
static uint64_t previous_ms;
/* The latest reports, to drop copies. */
static report_t seen[16];
static unsigned seen_count;

void setup(void) {
  interval_ms = 1000 * setting("INTERVAL_S", 60);
  reported_at = millis() - random_below(interval_ms); /* spreads the nodes' reports */
}

void loop(void) {
  sample_t sample;
  /* Subtracting first keeps this right when millis() wraps. */
  if (millis() - reported_at >= interval_ms && sensor_read(&sample)) {
    always("reports keep their interval", sample.time_ms - previous_ms >= interval_ms / 2);
    reported_at = millis();
    previous_ms = sample.time_ms;
    report_published(sample.ordinal, sample.time_ms);
    report_t report = {sample.time_ms, sample.value, node_address(), 32};
    radio_send(next_hop(), &report, sizeof report);
  }
  sleep_after_loop(UINT32_MAX); /* until the next sample or frame */
}

void on_frame(void) {
  report_t report;
  if (radio_receive(&report, sizeof report, 0) != sizeof report) return;
  for (int i = 0; i < 16; i++)
    if (seen[i].origin == report.origin && seen[i].time_ms >= report.time_ms) return;
  seen[seen_count++ % 16] = report;
  if (is_gateway()) report_delivered(report.origin, report.time_ms, report.value);
  else if (report.hops_left-- > 0) radio_send(next_hop(), &report, sizeof report);
}
