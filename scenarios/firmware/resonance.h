/* All that firmware may ask of a simulated node. For C and C++. Time stands still while code runs. */
#pragma once
#include <stdbool.h>
#include <stdint.h>
#ifdef __cplusplus
extern "C" {
#endif
#define RESONANCE_IN(name) __attribute__((import_module("resonance"), import_name(#name))) name
#define RESONANCE_OUT(name) __attribute__((export_name(#name))) name
#ifndef DELAY_BYTES
#define DELAY_BYTES 256 /* for the local variables of all functions that wait in delay() */
#endif

enum { BROADCAST = -1, NOBODY = -2 }; /* nodes have addresses from 0 on */
#define NO_SAMPLE UINT32_MAX          /* the ordinal of a message that carries no sample */
typedef enum { ACKNOWLEDGED, SENT, LOST, DROPPED } outcome_t;
typedef struct { uint64_t time_ms; double value; uint32_t ordinal; } sample_t;

/* Define those that you need. Handlers are like interrupts: they also run during delay(), and wake loop(). */
void RESONANCE_OUT(setup)(void);
void RESONANCE_OUT(loop)(void);
void RESONANCE_OUT(on_frame)(void);
void RESONANCE_OUT(on_sample)(void);
void RESONANCE_OUT(on_timer)(int timer);
void RESONANCE_OUT(on_sent)(int to, outcome_t outcome);

int RESONANCE_IN(node_address)(void);
bool RESONANCE_IN(is_gateway)(void);
bool RESONANCE_IN(is_leaf)(void);       /* it sleeps, and should not forward */
int RESONANCE_IN(next_hop)(void);       /* towards the gateway, or NOBODY */
int RESONANCE_IN(neighbour)(int index); /* NOBODY after the last */
bool RESONANCE_IN(node_position)(double xyz[3]); /* in metres; false if the scenario has no positions */
double RESONANCE_IN(battery_left)(void);         /* 0 to 1, or -1 on mains power */
double RESONANCE_IN(setting)(const char *name, double fallback); /* from `env` in the scenario */
uint32_t RESONANCE_IN(random_below)(uint32_t limit);

uint32_t RESONANCE_IN(millis)(void);                    /* since boot; wraps after 49.7 days */
void RESONANCE_IN(timer_start)(int timer, uint32_t ms); /* one-shot; timers 0 to 255 */
void RESONANCE_IN(timer_stop)(int timer);
void RESONANCE_IN(sleep_after_loop)(uint32_t ms); /* the next pass follows at the next event, or after ms unless UINT32_MAX */
void RESONANCE_IN(blocking_delay)(uint32_t ms, void *buffer, int length);
/* Blocks setup() or loop(). Needs Binaryen's wasm-opt, which the Makefile then runs. */
static inline void delay(uint32_t ms) { static uint32_t calls[DELAY_BYTES / 4]; blocking_delay(ms, calls, sizeof calls); }

void RESONANCE_IN(radio_send)(int to, const void *frame, int length); /* one hop, or BROADCAST */
int RESONANCE_IN(radio_receive)(void *frame, int room, int *from);    /* the full length, or 0; `from` may be null */
int RESONANCE_IN(radio_rssi)(int neighbour);                          /* dBm, or 0 if not known */
void RESONANCE_IN(radio_sleep)(bool is_asleep);

bool RESONANCE_IN(sensor_read)(sample_t *sample); /* the latest sample, once */
/* The value of a text, several quantities or a window is only a code: send its bytes, and deliver what they decode to. */
int RESONANCE_IN(codec_encode)(double value, void *bytes, int room); /* the full length */
double RESONANCE_IN(codec_decode)(const void *bytes, int length);    /* NaN if malformed */
double RESONANCE_IN(codec_change)(double value, double sent);        /* between two samples, as for a deadband */
/* Metrics come from these two. The sender's address and time_ms identify a message. */
void RESONANCE_IN(report_published)(uint32_t ordinal, uint64_t time_ms);
void RESONANCE_IN(report_delivered)(int origin, uint64_t time_ms, double value);
void RESONANCE_IN(record_value)(const char *name, double value); /* for the metrics recorded.NAME.mean and others */

int RESONANCE_IN(flash_read)(const char *key, void *bytes, int room);           /* the full length, or 0 */
bool RESONANCE_IN(flash_write)(const char *key, const void *bytes, int length); /* false if full; length 0 erases */
void RESONANCE_IN(log_line)(const char *text);                                  /* printf() works too */
void RESONANCE_IN(always)(const char *name, bool holds);    /* false is a violation for --check and hunt */
void RESONANCE_IN(sometimes)(const char *name, bool holds); /* reported if it is never true */
#ifdef __cplusplus
}
#endif
