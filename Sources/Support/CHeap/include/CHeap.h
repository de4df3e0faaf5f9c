// Tunes the allocator.
#ifndef CHEAP_H
#define CHEAP_H

/// From now on each thread's heap grows by some MiB at once instead of page by page, which costs a system call each.
void ch_grow_in_strides(void);

#endif
