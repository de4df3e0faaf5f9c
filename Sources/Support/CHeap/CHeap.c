#include "CHeap.h"

#include <malloc.h>

void ch_grow_in_strides(void) {
  const int mebibyte = 1 << 20;
  mallopt(M_TOP_PAD, 4 * mebibyte);
  // After any such call glibc no longer raises these two by itself, and would map each block of 128 KiB anew.
  mallopt(M_MMAP_THRESHOLD, 4 * mebibyte);
  mallopt(M_TRIM_THRESHOLD, 8 * mebibyte);
}
