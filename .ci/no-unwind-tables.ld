/* Swift throws without unwinding, and nothing catches an exception of its runtime. Saves 1.6 MB.
   Only the compiler reads the hashes of the modules. */
SECTIONS { /DISCARD/ : { *(.eh_frame) *(.swift_modhash) } } INSERT AFTER .text;
/* The buffers of the backtracer are 64 KB of zeros, which need no room in the file. */
SECTIONS { swift5_backtrace (NOLOAD) : { *(swift5_backtrace) } } INSERT BEFORE .bss;
/* The standard library keeps its operators for vectors although they are always inlined. Saves 90 KB;
   a call of one would fail the link. */
SECTIONS { /DISCARD/ : { *libswiftCore.a:Swift.o(.text.$s*SIMD*oi*) } } INSERT AFTER .text;
/* Package.swift redirects the references to the debug descriptions of vectors. */
SECTIONS { /DISCARD/ : { *libswiftCore.a:Swift.o(.text.$ss*SIMD*V16debugDescriptionSSvg) } } INSERT AFTER .text;
