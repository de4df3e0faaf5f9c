// The process's one terminal: line editing over libedit's native API, the signals that a
// person sends from the keyboard, and the terminal's modes.
#ifndef CEDITSHIM_H
#define CEDITSHIM_H

#include <stdbool.h>
#include <stddef.h>

enum { CE_LINE = 0, CE_INTERRUPTED = 1, CE_END = 2 };

/// Called for TAB with the line and the cursor's byte offset; answers by `ce_replace` and
/// `ce_write_below`. True when nothing could be added: the bell rings.
typedef bool (*ce_complete_fn)(void *context, const char *line, size_t length, size_t cursor);

/// Called with the text typed so far; answers by `ce_suggest`, or not at all.
typedef void (*ce_suggest_fn)(void *context, const char *typed);
/// Shows dim text after the cursor.
void ce_suggest(const char *rest);

/// Takes the terminal of descriptors 0 and 1; 0, or -1 when they are none or libedit refuses. May be called again in the
/// midst of a conversation, for another one within.
int ce_open(const char *program, bool dumb, bool styles, ce_complete_fn complete,
            ce_suggest_fn suggest, void *context);
/// Ends what was opened with this context. Whoever was at the editor before is there again; after the last one the terminal
/// is given back as it was found.
void ce_close(void *context);

/// Reads one line behind a prompt (escape sequences between \1 and \1); valid until the next call.
/// A recalled command can have several lines. `search` and `no_match` label the text of Ctrl-R.
const char *ce_read(const char *prompt, const char *search, const char *no_match, int *status);
/// True if the process may read and configure the terminal of descriptor 0.
bool ce_is_foreground(void);
/// Reads one key while an editor is open; arrows are their Emacs keys. Returns -1 after a signal or the timeout.
int ce_read_key(int milliseconds);
/// Puts back the last byte of that key.
void ce_unread_byte(void);
/// True when any part of the last line was pasted.
bool ce_line_was_pasted(void);
/// True when nothing had been typed before an interrupt ended the last line.
bool ce_line_was_empty(void);
/// Hides the unread input from `ce_read`; false if it has 4 KiB or more.
bool ce_input_set_aside(void);
/// Puts that input back, before any that has arrived since.
void ce_input_restore(void);
/// Puts a line into the editor's own history.
void ce_history_add(const char *line);

/// For the completion function: replaces `characters` scalars before the cursor with text.
void ce_replace(int characters, const char *text);
/// For the completion function: moves the cursor by scalars.
void ce_move(int characters);
/// For the completion function: writes text below the line being edited and draws the line anew.
void ce_write_below(const char *text, size_t length);

/// Makes SIGINT set a flag instead of ending the process. Idempotent.
void ce_interrupts_install(void);
bool ce_interrupts_installed(void);
/// True when an interrupt came since the last call; typed-ahead input is dropped with it.
bool ce_interrupt_take(void);
bool ce_interrupt_pending(void);

/// While deferred, SIGHUP and SIGTERM only end the editor's input. They take effect when it ends.
void ce_termination_defer(bool defers);
bool ce_termination_pending(void);
/// Waits until `descriptor` can be read: 1, or 0 when an interrupt is pending, or -1.
int ce_wait_readable(int descriptor);

/// Runs a program that has the terminal meanwhile: its exit status, or -1 where there is no such program.
int ce_run_foreground(char *const arguments[], char *const environment[]);

/// Discards unread terminal input when the process exits or a signal ends it. Idempotent.
void ce_type_ahead_discard_at_exit(void);

/// The width of the terminal at a descriptor, 0 when it has none.
int ce_columns(int descriptor);
int ce_rows(int descriptor);

#endif
