#pragma once
// libevent defines _GNU_SOURCE, which renames the member of fd_set. Declare it first, as Glibc sees it.
#include <sys/select.h>

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/event.h>
#include <event2/http.h>
#include <event2/keyvalq_struct.h>
#include <event2/listener.h>
