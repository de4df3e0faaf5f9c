#include <stdlib.h>

#include "State.h"

// The text in libedit's buffer, and its earlier versions for undo.

enum { UNDO_LIMIT = 200 };

static struct version {
  wchar_t *text;
  size_t cursor;
} versions[UNDO_LIMIT];
static size_t count;

const wchar_t *ce_text(void) {
  const LineInfoW *line = el_wline(ce_editor);
  // libedit reserves room for a terminator, but does not maintain one.
  *(wchar_t *)line->lastchar = 0;
  return line->buffer;
}

size_t ce_cursor(void) { return (size_t)el_cursor(ce_editor, 0); }
void ce_set_cursor(size_t offset) { el_cursor(ce_editor, (int)offset - (int)ce_cursor()); }

void ce_set_text(const wchar_t *text) {
  // el_deletestr would overwrite the text that Ctrl-Y inserts.
  LineInfoW *line = (LineInfoW *)el_wline(ce_editor);
  line->cursor = line->lastchar = line->buffer;
  el_winsertstr(ce_editor, text);
}

void ce_undo_reset(void) {
  while (count > 0) free(versions[--count].text);
}

void ce_undo_record(void) {
  const wchar_t *text = ce_text();
  if (count == 0 || wcscmp(versions[count - 1].text, text) != 0) {
    if (count == UNDO_LIMIT) {
      free(versions[0].text);
      for (size_t i = 1; i < count; i++) versions[i - 1] = versions[i];
      count--;
    }
    versions[count++].text = ce_copy(text, wcslen(text));
  }
  versions[count - 1].cursor = ce_cursor();
}

bool ce_undo(void) {
  if (count < 2) return false;
  free(versions[--count].text);
  ce_set_text(versions[count - 1].text);
  ce_set_cursor(versions[count - 1].cursor);
  return true;
}
