# Debian: apt install make clang lld wasi-libc libclang-rt-dev-wasm32, and binaryen for delay().
CC = clang
CFLAGS = -O2 -Wall
# A node has its stack and its data; with malloc(), all of MEMORY, a multiple of 65536.
STACK = 2048
MEMORY = 65536
.DELETE_ON_ERROR:

my-firmware.wasm: $(wildcard *.c *.h) Makefile
	$(CC) --target=wasm32-wasi -mexec-model=reactor $(CFLAGS) $(filter %.c,$^) -o $@ \
	  -Wl,--stack-first,-z,stack-size=$(STACK),--initial-memory=$(MEMORY),--export=__heap_base,--strip-debug
	if grep -q blocking_delay $@; then wasm-opt -g -O --asyncify --pass-arg=asyncify-imports@resonance.blocking_delay $@ -o $@; fi
