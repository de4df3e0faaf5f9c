#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "State.h"

// Bytes read and not yet decoded.
static unsigned char bytes[4096];
static size_t start, end;
// Inside a bracketed paste; and whether the last byte of it was a carriage return.
static bool pasting, after_return;

// Drops what was typed before an interrupt.
void ce_input_reset(void) {
  start = end = 0;
  pasting = after_return = false;
}

void ce_unread_byte(void) {
  if (start > 0) start--;
}

bool ce_input_more(void) { return start < end; }
bool ce_input_pasting(void) { return pasting; }

int ce_input_fill(void) {
  if (start > 0) {
    memmove(bytes, bytes + start, end - start);
    end -= start;
    start = 0;
  }
  // ^C empties the terminal's queue in the kernel. Asking for the length waits for that, and its
  // signal has come when the answer has: so nothing typed after ^C is read before it is noticed.
  int length = 0;
  if (ioctl(STDIN_FILENO, FIONREAD, &length) != 0) return -1;
  if (ce_interrupted) {
    errno = EINTR;
    return -1;
  }
  size_t room = sizeof bytes - end;
  ssize_t count = read(STDIN_FILENO, bytes + end, (size_t)length < room ? (size_t)length : room);
  // If ^C has come by now, the bytes typed before it are dropped with the rest.
  if (count > 0) end += (size_t)count;
  return (int)count;
}

static struct {
  unsigned char bytes[sizeof bytes];
  size_t count;
  bool pasting, after_return;
} aside;

bool ce_input_set_aside(void) {
  ce_input_fill();
  if (end == sizeof bytes) return false;
  memcpy(aside.bytes, bytes, end);
  aside.count = end;
  aside.pasting = pasting;
  aside.after_return = after_return;
  ce_input_reset();
  return true;
}

void ce_input_restore(void) {
  size_t room = sizeof bytes - aside.count, later = end - start < room ? end - start : room;
  memmove(bytes + aside.count, bytes + start, later);
  memcpy(bytes, aside.bytes, aside.count);
  start = 0;
  end = aside.count + later;
  pasting = aside.pasting;
  after_return = aside.after_return;
}

// Removes a cursor position report from the input, and keeps the keys around it.
static bool take_column(int *column) {
  for (size_t i = start; i < end; i++) {
    if (bytes[i] != 033) continue;
    char report[16] = {0};
    int length = 0;
    memcpy(report, bytes + i, end - i < sizeof report ? end - i : sizeof report - 1);
    if (sscanf(report, "\033[%*4d;%4dR%n", column, &length) != 1 || length == 0) continue;
    end -= (size_t)length;
    memmove(bytes + i, bytes + i + length, end - i);
    --*column;
    return true;
  }
  return false;
}

bool ce_input_cursor_column(int *column) {
  fputs("\033[6n", stdout);
  fflush(stdout);
  for (int reads = 0; reads < 16 && !ce_interrupted; reads++) {
    int count = poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, 400);
    if (count == 0 || (count > 0 && ce_input_fill() <= 0)) break;
    if (take_column(column)) return true;
  }
  return false;
}

// The Emacs key for a function key's sequence.
static wchar_t meaning(const unsigned char *body, size_t length) {
  static const struct {
    const char *body;
    wchar_t key;
  } known[] = {
      {"A", CE_CONTROL('P')},  {"B", CE_CONTROL('N')},  {"C", CE_CONTROL('F')},
      {"D", CE_CONTROL('B')},  {"H", CE_CONTROL('A')},  {"1~", CE_CONTROL('A')},
      {"7~", CE_CONTROL('A')}, {"F", CE_CONTROL('E')},  {"4~", CE_CONTROL('E')},
      {"8~", CE_CONTROL('E')}, {"1;5C", CE_META | 'f'}, {"1;3C", CE_META | 'f'},
      {"5C", CE_META | 'f'},   {"1;5D", CE_META | 'b'}, {"1;3D", CE_META | 'b'},
      {"5D", CE_META | 'b'},   {"3;5~", CE_META | 'd'}, {"3;3~", CE_META | 'd'},
      {"3~", CE_META | CE_CONTROL('D')}};
  for (size_t i = 0; i < sizeof known / sizeof *known; i++)
    if (strlen(known[i].body) == length && memcmp(known[i].body, body, length) == 0)
      return known[i].key;
  return CE_KEY_NONE;
}

// ESC and what follows. 1: decoded (perhaps to nothing); 0: more bytes are needed.
static int escape(bool final, wchar_t *key) {
  size_t length = end - start;
  const unsigned char *at = bytes + start;
  *key = CE_KEY_NONE;
  if (length == 1) {
    if (!final) return 0;
    start++;
    if (!pasting) *key = 033;
    return 1;
  }
  if (at[1] == '[') {
    size_t i = 2;
    while (i < length && at[i] >= 0x20 && at[i] <= 0x3f) i++;
    if (i == length) {
      if (!final && length < 64) return 0;
      start = end;
      return 1;
    }
    start += i + 1;
    if (i == 5 && memcmp(at + 2, "200~", 4) == 0) {
      pasting = true;
      after_return = false;
    } else if (i == 5 && memcmp(at + 2, "201~", 4) == 0) {
      pasting = false;
    } else if (!pasting) {
      *key = meaning(at + 2, i - 1);
    }
    return 1;
  }
  if (at[1] == 'O') {
    if (length == 2 && !final) return 0;
    start += length == 2 ? 2 : 3;
    if (length > 2 && !pasting) *key = meaning(at + 2, 1);
    return 1;
  }
  bool is_alt = !pasting && at[1] != 0 && at[1] != 033 && at[1] < 0x80;
  start += is_alt ? 2 : 1;
  if (!pasting) *key = is_alt ? CE_META | at[1] : 033;
  return 1;
}

// One scalar out of UTF-8; U+FFFD for what is none. 0: more bytes are needed.
static int scalar(bool final, wchar_t *key) {
  size_t length = end - start;
  const unsigned char *at = bytes + start;
  unsigned first = at[0];
  int count = first < 0x80 ? 1 : first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3
            : first < 0xf5 ? 4 : 0;
  *key = 0xfffd;
  if (count == 0) {
    start++;
    return 1;
  }
  unsigned value = count == 1 ? first : first & (0xffu >> (count + 1));
  for (int i = 1; i < count; i++) {
    if ((size_t)i == length) {
      if (!final) return 0;
      start += (size_t)i;
      return 1;
    }
    if ((at[i] & 0xc0) != 0x80) {
      start += (size_t)i;
      return 1;
    }
    value = value << 6 | (at[i] & 0x3fu);
  }
  start += (size_t)count;
  bool valid = !(count == 3 && (value < 0x800 || (value >= 0xd800 && value < 0xe000)))
            && !(count == 4 && (value < 0x10000 || value > 0x10ffff));
  if (valid) *key = (wchar_t)value;
  return 1;
}

// 1: a key, or CE_KEY_NONE for bytes that mean nothing; 0: more bytes are needed first.
int ce_input_key(bool final, wchar_t *key) {
  if (start == end) return 0;
  if (bytes[start] == 033) return escape(final, key);
  if (!scalar(final, key)) return 0;
  if (!pasting) return 1;
  bool fed = *key == '\n' && after_return;
  after_return = *key == '\r';
  if (fed) {
    *key = CE_KEY_NONE;
  } else if (*key == '\r') {
    *key = '\n';
  } else if (*key != '\n' && *key != '\t' && (*key < 0x20 || (*key >= 0x7f && *key < 0xa0))) {
    *key = CE_KEY_NONE;
  }
  return 1;
}
