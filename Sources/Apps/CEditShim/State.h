#ifndef CE_STATE_H
#define CE_STATE_H

#include <histedit.h>
#include <signal.h>
#include <stdbool.h>
#include <termios.h>
#include <wchar.h>

#include "CEditShim.h"

// Modes.c: the terminal's modes. One mode serves the whole session, at the prompt and while a
// command runs: ISIG on, ICANON and ECHO off. So there is no instant at which ^C means anything
// but SIGINT, and nothing is echoed behind a running command's back.
int ce_modes_take(void);
void ce_modes_capture(void);
void ce_modes_assert(void);
void ce_modes_give_back(void);
void ce_modes_paste(bool on);
void ce_modes_lend(bool lent);

// Signals.c
extern volatile sig_atomic_t ce_interrupted, ce_resized, ce_continued, ce_termination;
extern int ce_wake_pipe[2];
void ce_signals_install(void);
void ce_fatal_signals_install(void);
void ce_signals_drain(void);

// TypeAhead.c
void ce_type_ahead_discard(void);

// Encoding.c: conversions of valid text that, unlike libc's, need no locale. Free the results.
wchar_t *ce_decode_utf8(const char *text);
char *ce_encode_utf8(const wchar_t *start, const wchar_t *end);
wchar_t *ce_copy(const wchar_t *text, size_t length);
// realloc that cannot fail.
void *ce_resize(void *memory, size_t size);

// Input.c: keys out of bytes.
enum { CE_KEY_NONE = -1, CE_META = 1 << 24 };
#define CE_CONTROL(letter) ((letter) & 0x1f)
static inline bool ce_is_text(wchar_t key) { return key >= L' ' && key != 0x7f && key < CE_META; }
void ce_input_reset(void);
bool ce_input_more(void);
bool ce_input_pasting(void);
// A pasted tab is text, and a typed one completes.
static inline bool ce_is_inserted(wchar_t key) {
  return ce_is_text(key) || (key == L'\t' && ce_input_pasting());
}
int ce_input_fill(void);
int ce_input_key(bool final, wchar_t *key);
// Asks the terminal for the cursor's zero-based column; false if it does not reply.
bool ce_input_cursor_column(int *column);

// CEditShim.c
extern EditLine *ce_editor;
// The key before the one that is being handled.
extern wchar_t ce_previous_key;
// The text that Right would add, or NULL. It is never in libedit's buffer.
const wchar_t *ce_suggestion(void);
bool ce_complete(void);
// The session's prompt, or the label and query of a search.
wchar_t *ce_prompt(EditLine *el);

// Keys.c
void ce_keys_bind(bool has_utf8);

// Buffer.c
const wchar_t *ce_text(void);
size_t ce_cursor(void);
void ce_set_text(const wchar_t *text);
void ce_set_cursor(size_t offset);
void ce_undo_reset(void);
void ce_undo_record(void);
bool ce_undo(void);

// History.c
struct ce_history {
  // Oldest first.
  wchar_t **commands;
  size_t count;
};
void ce_recall_reset(const struct ce_history *commands);
bool ce_recall(bool older);
// True while the buffer holds a recalled command without changes.
bool ce_is_recalled(void);
bool ce_insert_last_argument(bool is_repeated);
void ce_search_start(void);
// True if the open search consumed the key. Any other key ends it and then has its usual effect.
bool ce_search_key(wchar_t *key);
// NULL outside a search.
const wchar_t *ce_search_query(void);
bool ce_search_has_failed(void);

// Display.c
extern volatile sig_atomic_t ce_suggestion_is_shown;
bool ce_display_start(bool dumb);
void ce_display_measure(void);
// The suggestion is on the screen only while the editor waits for input.
void ce_suggestion_show(void);
void ce_suggestion_erase(void);
// Writes the mark after the command, and moves to the row below it.
void ce_display_leave(const char *mark);
// Erases the command, which starts this many rows above the cursor, and has libedit draw it again.
void ce_display_redraw(int rows_above);
void ce_display_resize(void);
// Schedules a redraw if the command has several rows; `ce_display_update` performs it.
void ce_display_invalidate(void);
void ce_display_update(void);
// Called before libedit handles a key.
void ce_display_prepare(wchar_t key);

#endif
