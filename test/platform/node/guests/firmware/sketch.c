/* A sketch with a heap that blocks in nested calls. */
#include "resonance.h"
#include <stdio.h>
#include <stdlib.h>

static int which, *heap, passes;
static volatile int interrupts;

__attribute__((noinline)) static int sum(int depth) {
  volatile int on_stack = depth * (node_address() + 1);
  if (depth == 0) delay(1000);
  return depth == 0 ? 0 : sum(depth - 1) + on_stack;
}

void setup(void) {
  which = setting("CASE", 0);
  heap = calloc(1000, sizeof *heap);
  void *volatile too_large = malloc(100000);
  always("the heap has room", heap != 0);
  always("the heap is bounded", too_large == 0);
  timer_start(0, 700);
  delay(250);
}

void on_timer(int timer) {
  interrupts++;
  if (which == 1) delay(1);
}

void loop(void) {
  if (which == 3) { if (++passes == 5) printf("%u\n", millis()); return; }
  while (which == 4) delay(0);
  heap[999] += sum(which == 2 ? 40 : 3);
  printf("%u %d %d\n", millis(), heap[999], interrupts);
  sleep_after_loop(500);
}
