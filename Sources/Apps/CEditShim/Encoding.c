#include <stdlib.h>
#include <string.h>

#include "State.h"

void *ce_resize(void *memory, size_t size) {
  void *result = realloc(memory, size);
  if (!result) abort();
  return result;
}

wchar_t *ce_copy(const wchar_t *text, size_t length) {
  wchar_t *result = wmemcpy(ce_resize(NULL, (length + 1) * sizeof *result), text, length);
  result[length] = 0;
  return result;
}

wchar_t *ce_decode_utf8(const char *text) {
  wchar_t *result = calloc(strlen(text) + 1, sizeof *result);
  if (!result) abort();
  size_t count = 0;
  for (const unsigned char *byte = (const unsigned char *)text; *byte; byte++) {
    if ((*byte & 0xc0) == 0x80 && count > 0)
      result[count - 1] = result[count - 1] << 6 | (*byte & 0x3f);
    else
      result[count++] = *byte & (*byte < 0x80 ? 0x7f : *byte < 0xf0 ? 0x1f : 0x07);
  }
  return result;
}

char *ce_encode_utf8(const wchar_t *start, const wchar_t *end) {
  static const unsigned char lead[] = {0, 0xc0, 0xe0, 0xf0};
  char *result = calloc((size_t)(end - start) + 1, 4);
  if (!result) abort();
  char *byte = result;
  for (const wchar_t *scalar = start; scalar < end; scalar++) {
    int trailing = (*scalar >= 0x80) + (*scalar >= 0x800) + (*scalar >= 0x10000);
    *byte++ = (char)(lead[trailing] | *scalar >> 6 * trailing);
    while (trailing-- > 0) *byte++ = (char)(0x80 | (*scalar >> 6 * trailing & 0x3f));
  }
  return result;
}
