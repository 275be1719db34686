# Debian: apt install make clang lld wasi-libc libclang-rt-dev-wasm32, and binaryen for delay().
CC = clang --target=wasm32-wasi
CXX = $(CC) $(CFLAGS) -fno-exceptions -fno-rtti
CFLAGS = -O2 -Wall
# A node has its stack and its data; with malloc(), all of MEMORY, a multiple of 65536.
STACK = 2048
MEMORY = 65536
OBJECTS = $(addsuffix .o,$(basename $(wildcard *.c *.cpp)))

my-firmware.wasm: $(OBJECTS)
	$(CC) $^ -o $@ -mexec-model=reactor -Wl,--stack-first,-z,stack-size=$(STACK),--initial-memory=$(MEMORY),--export=__heap_base
	if grep -q blocking_delay $^; then wasm-opt -g --strip-dwarf --asyncify --pass-arg=asyncify-imports@resonance.blocking_delay -O $@ -o $@; fi
$(OBJECTS): $(wildcard *.h) Makefile
.DELETE_ON_ERROR:
