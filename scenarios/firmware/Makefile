# Debian: apt install make clang lld wasi-libc libclang-rt-dev-wasm32; binaryen for delay(), wait() and CASTS;
# libc++-dev-wasm32 and libc++abi-dev-wasm32 for the C++ standard library.
CC = clang --target=wasm32-wasi
CXX = $(CC) $(CFLAGS) -fno-exceptions -fno-rtti
CFLAGS = -O2 -Wall
# A node has its stack and its data; with malloc(), all of MEMORY, a multiple of 65536.
STACK = 2048
MEMORY = 65536
# With yes, a function can be called through a pointer of another type, as on a microcontroller.
CASTS = no
OBJECTS = $(addsuffix .o,$(basename $(wildcard *.c *.cpp)))
LDLIBS = $(if $(wildcard *.cpp),$(wildcard $(foreach name,c++ c++abi,$(shell $(CC) -print-file-name=lib$(name).a))))

my-firmware.wasm: $(OBJECTS)
	$(CC) $^ $(LDLIBS) -o $@ -mexec-model=reactor -Wl,--stack-first,-z,stack-size=$(STACK),--initial-memory=$(MEMORY),--export=__heap_base
	if [ $(CASTS) = yes ]; then wasm-opt -g --strip-dwarf --fpcast-emu $@ -o $@; fi
	if grep -qE 'blocking_delay|resonance.wait' $^; then wasm-opt -g --strip-dwarf --asyncify --pass-arg=asyncify-imports@resonance.blocking_delay,resonance.wait -O $@ -o $@; fi
$(OBJECTS): $(wildcard *.h) Makefile
.DELETE_ON_ERROR:
