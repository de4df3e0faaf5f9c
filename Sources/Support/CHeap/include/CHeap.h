// Memory for what is known to become large.
#ifndef CHEAP_H
#define CHEAP_H

/// From now on each thread's heap grows by some MiB at once instead of page by page, which costs a system call each.
void ch_grow_in_strides(void);

/// Makes new threads allocate from the main arena, which is the only one that ch_grow_ahead prefaults. Call it before
/// the first thread starts, because glibc reuses the arena of a thread that has ended.
void ch_use_one_arena(void);

/// From now on the heap grows by 32 MiB at once, in large pages where the system has them, and a thread of its own fills them
/// before they are used. What is freed later stays with the process. Only the first call counts.
void ch_grow_ahead(void);

#endif
