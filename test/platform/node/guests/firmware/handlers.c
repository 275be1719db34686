/* Event-driven firmware without a heap. CASE selects what address 0 does; all nodes count seconds. */
#include "resonance.h"
#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { COUNT, RADIO, FLASH, SAMPLES, PRINT, INBOX, REPEATS, FIRST_FAULT = 10 };
static int which, ticks, boots, sends;
static volatile uintptr_t nowhere;
extern char __heap_base;

static void say(const char *name, int value) {
  char line[40];
  snprintf(line, sizeof line, "%s %d", name, value);
  log_line(line);
}
__attribute__((noinline)) static void deepen(volatile char *outer) { volatile char frame[64]; frame[0] = *outer; deepen(frame); frame[1] = 0; }
__attribute__((noinline, optnone)) static int recurse(void) { return recurse() + 1; }
__attribute__((noinline)) static void misbehave(int fault) {
  switch (fault) {
  case 0: *(volatile int *)(nowhere + 8) = 1; break;
  case 1: *(volatile char *)(nowhere + &__heap_base) = 1; break;
  case 2: *(volatile double *)(nowhere + 0x7fff0000) = 1; break;
  case 3: memset(&__heap_base - 4, 1, nowhere + 100); break;
  case 4: while (millis() < 5000) {} break;
  case 5: for (;;) nowhere++;
  case 6: timer_start(1, 0); break;
  case 7: deepen((char *)&ticks); break;
  case 8: say("", 1 / (int)(nowhere * 2) + ticks / (int)nowhere); break;
  case 9: assert(ticks == 0); break;
  case 10: radio_send(0, (char *)nowhere, 4); break;
  case 11: radio_send(0, &ticks, 0); break;
  case 12: timer_start(-1, 1); break;
  case 13: report_published(1000000, 1); break;
  case 14: radio_send(NOBODY, &ticks, 1); break;
  case 15: ((void (*)(void))(nowhere + 999))(); break;
  case 16: for (;;) radio_send(BROADCAST, &ticks, 1);
  case 17: recurse(); break;
  }
}

void setup(void) {
  which = setting("CASE", COUNT);
  timer_start(0, 1000);
  timer_start(255, 500);
  timer_stop(255);
  if (which == FLASH) {
    say("read", flash_read("boots", &boots, sizeof boots));
    boots++;
    always("flash has room", flash_write("boots", &boots, sizeof boots));
    say("boots", boots);
    say("ticks", ticks);
  }
}

void on_timer(int timer) {
  if (timer == 1) timer_start(1, 0);
  if (timer == 255) say("stopped timer", 0);
  if (timer != 0) return;
  timer_start(0, 1000);
  ticks += node_address() + 1;
  if (which == COUNT || which >= FIRST_FAULT) say("ticks", ticks);
  if (which == REPEATS) say("draw", random_below(1000000));
  if (node_address() != 0 || ticks != 2) return;
  if (which >= FIRST_FAULT) misbehave(which - FIRST_FAULT);
  if (which == PRINT) printf("%s %.2f\n", "é", 1.5), printf("two\nlines\n");
  if (which == INBOX) for (int i = 0; i < 11; i++) radio_send(1, &i, 1);
  if (which != RADIO) return;
  radio_send(neighbour(0), "hello", 5);
  radio_send(99, "x", 1);
  say("neighbours end", neighbour(1));
  sometimes("sends", true);
  always("is false", false);
}

void on_sent(int to, outcome_t outcome) {
  if (which == RADIO) say("to", to), say("outcome", outcome);
  if (which >= FIRST_FAULT && to == NOBODY) radio_send(NOBODY, &sends, 1);
}

void on_frame(void) {
  if (which != RADIO) return;
  char text[4] = {0};
  int from;
  say("length", radio_receive(text, 3, &from));
  say(text, from);
  say("then", radio_receive(text, 3, 0));
}

void on_sample(void) {
  sample_t sample;
  if (which != SAMPLES || !sensor_read(&sample)) return;
  always("a sample is read once", !sensor_read(&sample));
  say("ordinal", sample.ordinal);
  say("value", sample.value * 1000);
}
