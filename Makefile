# Two commands do everything on a fresh Debian or Ubuntu machine with a Swift toolchain:
#   make run    installs what is missing, builds, opens the course
#   make test   the same from nothing, then the whole test suite

BINARY := .build/release/kubestep
SEEDS ?= 50
PREFIX ?= /usr/local
# Some shells pass PREFIX=~/.local without expanding it.
DESTINATION = $(DESTDIR)$(patsubst ~/%,$(HOME)/%,$(PREFIX))
# A job in the background can ignore SIGHUP, SIGINT and SIGQUIT, which the terminal's tests send.
TESTS_IN = env --default-signal=HUP,INT,QUIT SWIFT_BACKTRACE=enable=no $(1)/release/kubestepPackageTests.xctest --testing-library swift-testing
TESTS = $(call TESTS_IN,.build)
TESTED = $(sort $(patsubst %Tests,%,$(shell ls Tests/*/*Tests/*.swift | cut -d/ -f3)))
PACKAGES := pytest==8.4.2 distributed==2025.9.1 pexpect==4.9.0 pyyaml==6.0.2 playwright==1.66.1
VENV = $$(scripts/venv $(PACKAGES))
HUB ?= $$(scripts/venv $$(cat packaging/classroom/requirements.txt))
PYTEST = $(VENV)/pytest

.PHONY: run web classroom build install uninstall reference site screenshot dist test-dist test test-build test-tools test-swift test-cli test-browser test-web test-course quick-test test-target questions lint oracle differential bench fuzz integrity safety profile needs needs-test needs-browser clean

run: needs
	@scripts/run

web: build
	@$(BINARY) web

# A class on JupyterHub, on loopback. CLASS names its folder, and PORT the first of three ports.
classroom: build
	@PATH="$(HUB):$$PATH" KUBESTEP=$(BINARY) packaging/classroom/start "$(or $(CLASS),classroom)"

build: needs
	@scripts/build release --product=kubestep $$(scripts/release-flags)

# Under sudo, an existing build is installed as it is: root rarely has the toolchain on its PATH.
install: $(if $(and $(SUDO_USER),$(wildcard $(BINARY))),,build)
	@scripts/install "$(DESTINATION)" $(BINARY)

uninstall:
	@scripts/install "$(DESTINATION)" --remove

reference: build
	$(BINARY) reference --lang en > docs/commands.md
	$(BINARY) reference --limits --lang en > docs/limits.md

# A static gallery of the sample transcripts and a sample class report.
site: build
	@python3 scripts/build_site.py $(BINARY) "$(or $(SITE),.build/site)"

# Regenerates the README's picture from the flannel lesson's transcript.
screenshot: build needs-browser
	@$(VENV)/python scripts/screenshot.py $(BINARY) docs/images/web.png

# An archive, a Debian package, a Python wheel and an OCI image, for people without a Swift toolchain.
dist: build
	@scripts/needs libbsd-dev libncurses-dev ncurses-base vim-tiny tzdata python3 binutils gcc
	@python3 packaging/dist.py .build dist

# Installs each package in dist/, and a fresh clone, and uses it on a pseudo-terminal. CLONE names a folder to keep the clone in.
test-dist:
	@scripts/needs git skopeo umoci binutils vim-tiny
	$(PYTEST) Tests/Development/PackageTests --cases="$(CASES)" $(if $(CLONE),--clone="$(CLONE)")

# The line editor, the YAML and zip readers and the HTTP server are system libraries; everything else comes with the packages.
needs:
	@scripts/needs libedit-dev libyaml-dev libminizip-dev zlib1g-dev libevent-dev python3

needs-test: needs
	@scripts/needs python3 python3-pexpect asciinema strace tzdata

needs-browser:
	@scripts/needs-browser $(VENV)/playwright

lint:
	@swift format lint --strict -r Sources Tests Package.swift
	@scripts/lint

# Each stage runs two jobs at once, because the compiler and most suites use only one core at a time.
test: needs
	@$(MAKE) --no-print-directory --jobs=2 test-build test-tools
	@$(MAKE) --no-print-directory --jobs=2 --output-sync --keep-going test-course test-swift test-cli test-browser

test-build:
	scripts/build release --build-tests $$(scripts/release-flags)

test-tools: needs-test
	@$(MAKE) --no-print-directory lint needs-browser
	@echo "$(HUB)" >/dev/null

# Output is tested with random and with deterministic hashing: equal results prove that no hash order leaks.
test-swift:
	$(TESTS)
	SWIFT_DETERMINISTIC_HASHING=1 $(TESTS) --filter Scenario

test-cli:
	KUBESTEP=$(abspath $(BINARY)) $(PYTEST) Tests/Tutor/CommandLineTests

test-browser: needs-browser
	KUBESTEP=$(abspath $(BINARY)) $(PYTEST) Tests/Tutor/BrowserTests -k 'not playthrough'

# Plays whole lessons in Chromium and Firefox ESR, and one through JupyterHub. Screenshots go to .build/screenshots.
# FIREFOX names a Firefox to use instead of Debian's.
test-web: build needs-browser
	@scripts/needs --no-install-recommends fonts-noto-cjk $(if $(FIREFOX),,firefox-esr)
	KUBESTEP=$(abspath $(BINARY)) $$(scripts/venv $(PACKAGES) marionette_driver==3.8.0)/pytest Tests/Tutor/BrowserTests -k playthrough

test-course:
	$(BINARY) check
	SWIFT_DETERMINISTIC_HASHING=1 $(BINARY) check architecture services practice
	$(BINARY) fuzz --seconds 4

# The Swift tests without optimization. ONLY is a regular expression that selects tests by name.
quick-test: needs-test
	@scripts/build quick --build-tests
	@$(call TESTS_IN,.build/quick) $(if $(ONLY),--filter '$(ONLY)')

# The same for one target, such as TARGET=Controllers. Nothing above it is built.
test-target:
	@test -n "$(filter $(TARGET),$(TESTED))" || { echo "TARGET must be one of: $(TESTED)" >&2; exit 2; }
	@KUBESTEP_TEST_TARGET=$(TARGET)Tests $(MAKE) --no-print-directory quick-test

# Proves every question and exam task as so many learners get them.
questions: build
	@$(BINARY) check practice --seeds $(SEEDS)

oracle: build
	@$(BINARY) oracle $(TABLES)

# Compares kubectl workflows and Compose files with the real programs, which it installs. RECORD=1 updates the fixtures.
differential: build
	@scripts/differential/run $(BINARY) $(if $(RECORD),--record)

# STUDENTS and DURATION (in seconds) size the measurement of a class.
bench: build needs-browser
	@PYTHON=$(VENV)/python scripts/bench $(BINARY) $(BASELINE)

# Records anew what release builds know of the engine's branches; worth it when the engine has changed much.
profile: needs
	@scripts/profile

fuzz: build
	@$(BINARY) fuzz --runs $(or $(RUNS),20000)

# Random single changes of recordings: how many give another grade without a word in the report.
integrity: build
	@$(BINARY) integrity --runs $(or $(RUNS),10000)

# Attacks the program and prints a row for each of its promises.
safety: build
	@scripts/safety $(BINARY)

clean:
	@swift package clean
	@rm -rf .build/quick .build/built
