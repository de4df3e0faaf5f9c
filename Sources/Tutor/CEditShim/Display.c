#define _XOPEN_SOURCE 700
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "State.h"

// Draws libedit's buffer. libedit's own refresh has no styles, loses the cursor in a command that
// is taller than the window, and wraps rows in two ways that terminals reflow differently.

enum style { PLAIN, ESCAPE, DIM, UNDERLINED };

struct position {
  int row, column;
};

struct cell {
  wchar_t character;
  int width;
  enum style style;
  struct position at;
};

struct frame {
  struct cell *cells;
  // The prompt is the first `prompt` cells, and the cursor is before the cell `cursor`.
  size_t count, capacity, prompt, cursor;
  struct position end;
  int columns, rows;
};

volatile sig_atomic_t ce_suggestion_is_shown;
static bool is_dumb, has_utf8;
static struct frame shown;
// The terminal's cursor, relative to the first visible row.
static struct position pen;
// The first visible row of a command that is taller than the window.
static int top;
// The columns of an earlier frame that narrowing pushed into the scrollback.
static int scrolled_off;

void ce_display_start(bool dumb, bool utf8) {
  is_dumb = dumb;
  has_utf8 = utf8;
}

static struct position position_of(const struct frame *frame, size_t index) {
  return index < frame->count ? frame->cells[index].at : frame->end;
}

static void advance(struct position *at, const struct cell *cell, int columns) {
  at->column += cell->width;
  if (cell->character == L'\n' || at->column >= columns) *at = (struct position){at->row + 1, 0};
}

static void add_cell(struct frame *frame, wchar_t character, int width, enum style style) {
  if (frame->end.column + width > frame->columns) add_cell(frame, L' ', 1, style);
  if (frame->count == frame->capacity) {
    frame->capacity = frame->capacity * 2 + 128;
    frame->cells = ce_resize(frame->cells, frame->capacity * sizeof *frame->cells);
  }
  frame->cells[frame->count] = (struct cell){character, width, style, frame->end};
  advance(&frame->end, &frame->cells[frame->count++], frame->columns);
}

static void add(struct frame *frame, wchar_t character, enum style style) {
  if (character == L'\t') character = L' ';
  int width = character == L'\n' ? 0 : has_utf8 || character < 0x80 ? wcwidth(character) : -1;
  if (width >= 0) {
    add_cell(frame, character, width, style);
    return;
  }
  char escape[16];
  snprintf(escape, sizeof escape, "\\U+%04X", (unsigned)character);
  for (const char *c = escape; *c; c++) add_cell(frame, *c, 1, style);
}

static void add_label(struct frame *frame, const wchar_t *label) {
  bool is_escape = false;
  for (const wchar_t *c = label; *c; c++) {
    if (*c == 1) is_escape = !is_escape;
    else if (is_escape) add_cell(frame, *c, 0, ESCAPE);
    else add(frame, has_utf8 || *c < 0x80 ? *c : L'?', PLAIN);
  }
}

static int columns_now(void) {
  int columns = ce_columns(STDOUT_FILENO);
  return columns > 1 ? columns : 80;
}

static struct frame lay_out(const struct ce_view *view) {
  struct frame frame = {.columns = shown.columns ? shown.columns : columns_now()};
  add_label(&frame, view->prompt);
  frame.prompt = frame.count;
  for (size_t i = 0;; i++) {
    if (i == view->cursor) frame.cursor = frame.count;
    if (!view->text[i]) break;
    add(&frame, view->text[i], i >= view->match_start && i < view->match_end ? UNDERLINED : PLAIN);
    // Skip the padding before a wide character that starts a row.
    if (i == view->cursor && frame.cells[frame.count - 1].width > 1) frame.cursor = frame.count - 1;
  }
  for (const wchar_t *c = view->suggestion; c && *c; c++) add(&frame, *c, DIM);
  if (view->query) {
    add_label(&frame, is_dumb ? L"  " : L"\n");
    add_label(&frame, view->query_label);
    for (const wchar_t *c = view->query; *c; c++) add(&frame, *c, PLAIN);
    frame.cursor = frame.count;
  }
  frame.rows = frame.end.row + 1;
  return frame;
}

// Keeps the rows around the cursor that fit the window.
static void crop(struct frame *frame) {
  int height = ce_rows(STDOUT_FILENO), row = position_of(frame, frame->cursor).row;
  if (height < 1) height = 24;
  if (height > frame->rows) height = frame->rows;
  if (top > frame->rows - height) top = frame->rows - height;
  if (top > row) top = row;
  if (top <= row - height) top = row - height + 1;
  size_t first = 0, count = 0;
  while (position_of(frame, first).row < top) first++;
  for (; first + count < frame->count; count++) {
    struct cell cell = frame->cells[first + count];
    if (cell.at.row + (cell.character == L'\n') >= top + height) break;
    cell.at.row -= top;
    frame->cells[count] = cell;
  }
  frame->end = position_of(frame, first + count);
  frame->end.row -= top;
  frame->count = count;
  frame->cursor -= first;
  frame->prompt = frame->prompt > first ? frame->prompt - first : 0;
  frame->rows = height;
}

static void move_to(struct position to) {
  if (to.row < pen.row) printf("\033[%dA", pen.row - to.row);
  for (; pen.row < to.row; pen = (struct position){pen.row + 1, 0}) putchar('\n');
  if (to.column < pen.column) printf("\033[%dD", pen.column - to.column);
  if (to.column > pen.column) printf("\033[%dC", to.column - pen.column);
  pen = to;
}

// From the top left corner, a plain erase would make tmux copy the screen to its scrollback.
static void erase_rest(void) { fputs(pen.column ? "\033[J" : " \033[J\b\033[K", stdout); }

static void write_cells(const struct frame *frame, size_t start) {
  enum style style = PLAIN;
  for (size_t i = start; i < frame->count; i++) {
    const struct cell *cell = &frame->cells[i];
    if (cell->style != ESCAPE && cell->style != style) {
      style = cell->style;
      fputs(style == DIM ? "\033[2m" : style == UNDERLINED ? "\033[4m" : "\033[0m", stdout);
    }
    printf("%lc", (wint_t)cell->character);
    advance(&pen, cell, frame->columns);
    if (pen.column > 0 || cell->character == L'\n') continue;
    // At the margin, a terminal wraps only when the next character arrives.
    if (pen.row == frame->rows) {
      putchar('\r');
      pen.row--;
    } else if (i + 1 == frame->count || cell[1].character == L'\n') {
      fputs(" \b", stdout);
    }
  }
  if (style != PLAIN) fputs("\033[0m", stdout);
}

static size_t unchanged_cells(const struct frame *frame) {
  size_t count = 0;
  while (count < frame->count && count < shown.count
         && frame->cells[count].character == shown.cells[count].character
         && frame->cells[count].style == shown.cells[count].style)
    count++;
  return count;
}

// False at a combining mark, and where erasing would separate a wrapped row from the one above.
static bool can_start_at(const struct frame *frame, size_t index) {
  if (index == 0 || frame->cells[index - 1].character == L'\n') return true;
  const struct cell *cell = index < frame->count ? &frame->cells[index] : NULL;
  if (cell && cell->width == 0 && cell->character != L'\n') return false;
  return position_of(frame, index).column > 0;
}

static void update(const struct frame *frame) {
  size_t start = unchanged_cells(frame);
  bool erases = start < shown.count;
  if (erases || start < frame->count || frame->rows != shown.rows) {
    if (erases || shown.end.row == shown.rows)
      while (!can_start_at(frame, start) || !can_start_at(&shown, start)) start--;
    if (start < frame->prompt) start = 0;
    move_to(position_of(frame, start));
    if (erases) erase_rest();
    write_cells(frame, start);
  }
  move_to(position_of(frame, frame->cursor));
}

// Without escape sequences, only the last row can change. Other edits print the command again.
static void update_dumb(const struct frame *frame) {
  size_t start = unchanged_cells(frame);
  int used = shown.end.column;
  if (position_of(frame, start).row < pen.row) {
    putchar('\n');
    pen = (struct position){0, 0};
    start = used = 0;
  }
  while (position_of(frame, start).column > pen.column) start--;
  for (; pen.column > position_of(frame, start).column; pen.column--) putchar('\b');
  write_cells(frame, start);
  for (; pen.row == shown.end.row && pen.column < used; pen.column++) putchar(' ');
  struct position cursor = position_of(frame, frame->cursor);
  for (; pen.column > (cursor.row == pen.row ? cursor.column : 0); pen.column--) putchar('\b');
}

static void show(struct frame frame) {
  ce_suggestion_is_shown = 0;
  if (is_dumb) update_dumb(&frame);
  else update(&frame);
  free(shown.cells);
  shown = frame;
}

static void forget(void) {
  free(shown.cells);
  shown = (struct frame){0};
  pen = (struct position){0, 0};
  top = scrolled_off = ce_suggestion_is_shown = 0;
}

void ce_display_draw(const struct ce_view *view) {
  struct frame frame = lay_out(view);
  if (!is_dumb) crop(&frame);
  show(frame);
  ce_suggestion_is_shown = view->suggestion != NULL;
  fflush(stdout);
}

void ce_display_finish(const wchar_t *prompt, const wchar_t *text, const char *mark) {
  show(lay_out(&(struct ce_view){.prompt = prompt, .text = text, .cursor = wcslen(text)}));
  printf("%s\n", mark);
  fflush(stdout);
  forget();
}

void ce_display_restart(void) {
  forget();
  putchar('\r');
  if (!is_dumb) erase_rest();
}

void ce_display_clear(void) {
  forget();
  fputs(is_dumb ? "\n" : "\033[H\033[2J", stdout);
}

// The cursor's position if the terminal has reflowed the frame to a new width.
static struct position reflowed_cursor(int columns) {
  struct position at = {0, 0};
  for (size_t i = 0; i < shown.cursor; i++) {
    const struct cell *cell = &shown.cells[i];
    // A line feed at the margin follows a blank; see write_cells.
    bool has_blank = cell->character == L'\n' && cell->at.column == 0;
    if (at.column + cell->width + has_blank > columns) at = (struct position){at.row + 1, 0};
    advance(&at, cell, columns + 1);
  }
  int next = shown.cursor < shown.count ? shown.cells[shown.cursor].width : pen.column == 0;
  return at.column + next > columns ? (struct position){at.row + 1, 0} : at;
}

// The rows between the start of the frame and the cursor after a resize. Some terminals reflow
// wrapped rows and others do not; the cursor's new column tells which kind this one is.
static int rows_above_cursor(int columns, int *hidden_columns) {
  static enum { UNKNOWN, REFLOWS, KEEPS_ROWS } terminal;
  struct position flowed = reflowed_cursor(columns), real;
  if (shown.rows == 1 && shown.end.column < columns && !scrolled_off) return 0;
  if (!ce_input_cursor_position(&real.row, &real.column))
    return terminal == REFLOWS ? flowed.row : pen.row;
  int kept = pen.column < columns ? pen.column : columns - 1;
  if (real.column >= columns) real.column = columns - 1;
  if (real.column != kept) terminal = REFLOWS;
  else if (flowed.column != kept && flowed.column < columns) terminal = KEEPS_ROWS;
  if (terminal == KEEPS_ROWS) return pen.row;
  int rows = flowed.row + (scrolled_off + columns - 1) / columns;
  if (rows <= real.row) return rows;
  for (size_t i = 0; i < shown.cursor; i++)
    if (shown.cells[i].character == L'\n') return rows;
  *hidden_columns = flowed.row >= real.row ? scrolled_off + (flowed.row - real.row) * columns
                                           : (rows - real.row) * columns;
  return rows;
}

void ce_display_resize(void) {
  if (!shown.columns) return;
  int hidden_columns = 0;
  int rows = is_dumb ? 0 : rows_above_cursor(columns_now(), &hidden_columns);
  if (is_dumb) putchar('\n');
  if (rows > 0) printf("\033[%dA", rows);
  ce_display_restart();
  scrolled_off = hidden_columns;
}
