/* A node reports a reading that has changed, or else a heartbeat. Reports go to the gateway hop by hop. */
#include "resonance.h"
#include <math.h>

typedef struct __attribute__((packed)) { uint64_t time_ms; float value; uint16_t origin; uint8_t hops_left; } report_t;
enum { HEARTBEAT_MS = 300000, SEEN = 32 };
static report_t sent, seen[SEEN]; /* the latest report of each origin, to drop copies */
static uint32_t sent_at;
static double delta;

void setup(void) {
  delta = setting("DELTA", 6);
  sent_at = millis(); /* RAM may survive a reset, but millis() restarts */
}

void loop(void) {
  sleep_after_loop(UINT32_MAX); /* until the next sample or frame */
  sample_t sample;
  if (!sensor_read(&sample)) return;
  bool is_news = sent.time_ms == 0 || fabs(sample.value - sent.value) > delta;
  /* Subtracting first keeps this right when millis() wraps. */
  if (!is_news && millis() - sent_at < HEARTBEAT_MS) return;
  always("heartbeats keep their interval", is_news || sample.time_ms - sent.time_ms > HEARTBEAT_MS / 2);
  sent = (report_t){sample.time_ms, sample.value, node_address(), 32};
  sent_at = millis();
  report_published(sample.ordinal, sample.time_ms);
  radio_send(next_hop(), &sent, sizeof sent);
}

void on_frame(void) {
  report_t report;
  if (radio_receive(&report, sizeof report, 0) != sizeof report) return;
  report_t *latest = &seen[report.origin % SEEN];
  if (latest->origin == report.origin && latest->time_ms >= report.time_ms) return;
  *latest = report;
  if (is_gateway()) report_delivered(report.origin, report.time_ms, report.value);
  else if (report.hops_left-- > 0) radio_send(next_hop(), &report, sizeof report);
}
