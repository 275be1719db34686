/* Uses every kind of store, and many other instructions, without imports. */
#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

static volatile struct { int8_t a; int16_t b; int32_t c; int64_t d; float e; double f; } all;
static int numbers[64];
static int compare(const void *a, const void *b) { return (*(int *)a > *(int *)b) - (*(int *)a < *(int *)b); }

__attribute__((export_name("setup"))) double mix(int seed) {
  uint64_t x = seed;
  memset(numbers, seed, sizeof numbers - (seed & 7));
  for (int i = 0; i < 200; i++) {
    x = x * 6364136223846793005u + 1442695040888963407u;
    numbers[i % 50] = x >> 33;
    switch (x >> 61) {
    case 0: all.a = x >> 9, all.b = numbers[3], all.a += (int8_t)i; break;
    case 1: all.b = x >> 11, all.c = numbers[4]; break;
    case 2: all.c = x >> 13; break;
    case 3: all.d = x; break;
    case 4: all.e = numbers[1] * 0.37f; break;
    case 5: all.f = sin(all.e) * 1e3, all.c = all.f; break;
    case 6: memmove(numbers + 1, numbers, x >> 40 & 127); break;
    default: qsort(numbers, 64, sizeof *numbers, compare);
    }
  }
  return (double)all.a + all.b + all.c + all.d % 1000 + all.e + all.f + numbers[60] + numbers[7];
}
