#define _GNU_SOURCE 1
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "State.h"

// libedit draws the prompt and the buffer, but does not report where. This file finds the position
// in order to show a suggestion, to write below the command, and to erase it for a redraw.

struct position {
  int row, column;
};

// A position as libedit drew it, and after the terminal has reflowed the rows to `new_columns`.
// A row that ends in a blank is `joined` to the next if it was typed, but `split` if it was redrawn.
struct place {
  struct position drawn, joined, split;
  int new_columns;
};

volatile sig_atomic_t ce_suggestion_is_shown;
static bool is_dumb;
// The window size that libedit is drawing for.
static int columns, rows;
// While a redraw is due, libedit writes to `bell_only`, and the cursor stays on `stale_row`.
static FILE *bell_only;
static bool is_stale;
static int stale_row;

static ssize_t pass_bell(void *cookie, const char *bytes, size_t length) {
  if (memchr(bytes, '\a', length)) putchar('\a');
  return (ssize_t)length;
}

bool ce_display_start(bool dumb) {
  is_dumb = dumb;
  if (!bell_only) bell_only = fopencookie(NULL, "w", (cookie_io_functions_t){.write = pass_bell});
  return bell_only != NULL;
}

void ce_display_measure(void) {
  el_resize(ce_editor);
  el_get(ce_editor, EL_GETTC, "co", &columns, NULL);
  el_get(ce_editor, EL_GETTC, "li", &rows, NULL);
}

static void next_row(struct position *at) { *at = (struct position){at->row + 1, 0}; }

static void flow(struct position *at, int width, int limit) {
  if (at->column + width > limit) next_row(at);
  at->column += width;
}

static void advance(struct place *at, int width, bool is_blank) {
  if (at->drawn.column + width > columns) advance(at, 1, true);
  at->drawn.column += width;
  flow(&at->joined, width, at->new_columns);
  if (is_blank && at->drawn.column == columns) next_row(&at->split);
  else flow(&at->split, width, at->new_columns);
  if (at->drawn.column == columns) next_row(&at->drawn);
}

static void pass(struct place *at, wchar_t c) {
  if (c == L'\n') {
    next_row(&at->drawn);
    next_row(&at->joined);
    next_row(&at->split);
  } else if (c == L'\t') {
    do advance(at, 1, true);
    while (at->drawn.column % 8 != 0);
  } else if (wcwidth(c) >= 0) {
    advance(at, wcwidth(c), c == L' ');
  } else {
    // An escape such as ^A or \U+4F60.
    for (int n = c < 0xa0 ? 2 : c > 0xffff ? 8 : 7; n > 0; n--) advance(at, 1, false);
  }
}

static struct place locate(size_t offset, int new_columns) {
  struct place at = {.new_columns = new_columns};
  bool is_escape = false;
  for (const wchar_t *c = ce_prompt(ce_editor); *c; c++) {
    if (*c == 1) is_escape = !is_escape;
    else if (!is_escape) pass(&at, *c);
  }
  const wchar_t *text = ce_text();
  for (size_t i = 0; i < offset; i++) pass(&at, text[i]);
  // The cursor follows the character under it to the next row.
  int width = wcwidth(text[offset]);
  if (at.drawn.column + width > columns) advance(&at, 1, true);
  if (at.joined.column + width > new_columns) next_row(&at.joined);
  if (at.split.column + width > new_columns) next_row(&at.split);
  return at;
}

static struct position cursor(void) { return locate(ce_cursor(), columns).drawn; }
static struct position end(void) { return locate(wcslen(ce_text()), columns).drawn; }

void ce_suggestion_show(void) {
  const wchar_t *c = ce_suggestion();
  if (!c) return;
  // The last column stays empty, so that the terminal neither wraps nor scrolls.
  int room = columns - 1 - cursor().column;
  ce_suggestion_is_shown = 1;
  fputs("\0337\033[2m", stdout);
  for (; *c && wcwidth(*c) >= 0 && (room -= wcwidth(*c)) >= 0; c++) printf("%lc", (wint_t)*c);
  fputs("\033[0m\0338", stdout);
  fflush(stdout);
}

void ce_suggestion_erase(void) {
  if (!ce_suggestion_is_shown) return;
  // Erasing a whole row would detach it from the wrapped row above.
  fputs(cursor().column > 0 ? "\033[K" : " \033[K\b", stdout);
  fflush(stdout);
  ce_suggestion_is_shown = 0;
}

static void move_to_column(int column) {
  putchar('\r');
  if (column > 0) printf("\033[%dC", column);
}

// Of a command that is taller than the window, libedit shows the last rows.
static int rows_below_cursor(void) {
  int below = end().row - cursor().row;
  return below < rows ? below : rows - 1;
}

void ce_display_leave(const char *mark) {
  ce_display_update();
  if (!is_dumb && ce_text()[ce_cursor()]) {
    for (int n = rows_below_cursor(); n > 0; n--) putchar('\n');
    move_to_column(end().column);
  }
  printf("%s\n", mark);
  fflush(stdout);
}

void ce_display_redraw(int rows_above) {
  is_stale = false;
  el_set(ce_editor, EL_SETFP, 1, stdout);
  if (!is_dumb && rows_above > 0) printf("\033[%dA", rows_above);
  // From the top left corner, a plain erase would make tmux copy the screen to its scrollback.
  fputs(is_dumb ? "\n" : "\r \033[J\r\033[K", stdout);
  ce_display_measure();
  size_t offset = ce_cursor();
  bool moves_cursor = !is_dumb && end().row > 0 && ce_text()[offset];
  if (moves_cursor) ce_set_cursor(wcslen(ce_text()));
  el_set(ce_editor, EL_REFRESH);
  if (!moves_cursor) return;
  ce_set_cursor(offset);
  if (rows_below_cursor() > 0) printf("\033[%dA", rows_below_cursor());
  move_to_column(cursor().column);
  fflush(stdout);
}

void ce_display_update(void) {
  if (is_stale) ce_display_redraw(stale_row);
}

// Across rows, libedit's partial updates and cursor motions miscount at the margin and at wide
// characters. So it draws such a command in full after every edit except appending.
void ce_display_invalidate(void) {
  if (is_stale || end().row == 0) return;
  if (is_dumb && end().row < rows && !wcschr(ce_text(), L'\n')) return;
  is_stale = true;
  stale_row = cursor().row;
  el_set(ce_editor, EL_SETFP, 1, bell_only);
}

void ce_display_prepare(wchar_t key) {
  bool is_enter = key == L'\r' || key == L'\n';
  if (ce_text()[ce_cursor()] || !(ce_is_text(key) || is_enter)) ce_display_invalidate();
  if (!is_stale) return;
  if (key == CE_CONTROL('L') && !is_dumb) fputs("\033[H\033[2J", stdout);
  if (is_enter) {
    ce_set_cursor(wcslen(ce_text()));
    ce_display_update();
  } else {
    // After a cursor motion in a very tall command, libedit would append outside its own screen.
    el_set(ce_editor, EL_REFRESH);
  }
}

// Not every terminal reflows, so the cursor's new column tells what became of the rows.
static int rows_above_cursor(int new_columns) {
  struct place at = locate(ce_cursor(), new_columns);
  int column;
  if (end().row >= rows) return rows - 1 - rows_below_cursor();
  if (at.joined.row == at.drawn.row && at.split.row == at.drawn.row) return at.drawn.row;
  if (!ce_input_cursor_column(&column)) return at.drawn.row;
  if (column == at.joined.column) return at.joined.row;
  if (column == at.split.column) return at.split.row;
  if (column == at.drawn.column) return at.drawn.row;
  // A leftover row is better than erased output.
  return column == new_columns - 1 && at.drawn.row < at.joined.row ? at.drawn.row : at.joined.row;
}

void ce_display_resize(void) {
  int new_columns = ce_columns(STDOUT_FILENO);
  if (is_stale) ce_display_update();
  else ce_display_redraw(is_dumb ? 0 : rows_above_cursor(new_columns > 1 ? new_columns : columns));
}
