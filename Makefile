# On a fresh Debian or Ubuntu machine with a Swift toolchain, each target installs and builds what it needs.
#   make run     opens the course
#   make test    runs the everyday tests on the same build
#   make build   writes the optimized program

BINARY := .build/release/kubestep
# The build that run, web, classroom and the tests use: everyday, optimized or auto. See scripts/build.
CONFIGURATION ?= auto
FIND_PROGRAM = bin=$$(scripts/build $(CONFIGURATION)) && export KUBESTEP="$$PWD/$$bin/kubestep"
# kubestep-dev holds bench, fuzz, integrity, oracle and site. It is built beside the program.
BUILD_DEV = scripts/build $(CONFIGURATION) --product=kubestep-dev >/dev/null
SEEDS ?= 50
PREFIX ?= /usr/local
# Some shells pass PREFIX=~/.local without expanding it.
DESTINATION = $(DESTDIR)$(patsubst ~/%,$(HOME)/%,$(PREFIX))
# A job in the background can ignore SIGHUP, SIGINT and SIGQUIT, which the terminal's tests send.
SIGNALS := env --default-signal=HUP,INT,QUIT
TESTED = $(sort $(patsubst %Tests,%,$(shell ls Tests/*/*Tests/*.swift | cut -d/ -f3)))
PACKAGES := pytest==8.4.2 pytest-xdist==3.8.0 distributed==2025.9.1 pexpect==4.9.0 pyyaml==6.0.2 playwright==1.66.1 jsonschema==4.25.1
VENV = $$(scripts/venv $(PACKAGES))
HUB ?= $$(scripts/venv $$(cat packaging/classroom/requirements.txt))
PYTEST = $(SIGNALS) $(VENV)/pytest
# FULL=1 includes the tests that are marked `full`. ONLY selects tests by name.
# SPEED=fast leaves out the slow tests, and SPEED=slow selects only those.
MARKS_fast := and not slow
MARKS_slow := and slow
PYTEST_SUITE = $(PYTEST) --numprocesses=auto --dist=worksteal --durations=50 $(if $(FULL),,-m 'not full $(MARKS_$(SPEED))')
SLOW_SWIFT_TESTS := theWorldRecovers|aSimulatedTermWrongsNobody|nobodyIsGradedOnOtherWork|anyLineEnds|tenSittingsHaveTheSameMix|everyPaceLeadsToTheSamePast
SWIFT_FILTER_fast := --skip '$(SLOW_SWIFT_TESTS)'
SWIFT_FILTER_slow := --filter '$(SLOW_SWIFT_TESTS)'

.PHONY: run web classroom build build-dev install uninstall reference site screenshot dist publish restore-times test-dist test test-slow test-full test-build test-tools test-debug test-swift test-target test-hashing test-cli test-browser test-web test-course test-safety simulate questions lint oracle differential bench fuzz integrity safety release-fixtures needs-test needs-browser clean

# ARGS are kubestep's, as in ARGS=quiz. For `learn`, the default, exit code 1 only means that the lesson is not passed yet.
run:
	@$(FIND_PROGRAM) && if [ -n '$(if $(filter-out learn,$(firstword $(ARGS))),1)' ] || [ -t 0 ]; then exec "$$KUBESTEP" $(ARGS); fi \
	  && { "$$KUBESTEP" $(ARGS); status=$$?; [ $$status = 1 ] || exit $$status; }

web:
	@$(FIND_PROGRAM) && exec "$$KUBESTEP" web

# A trial class on JupyterHub, on loopback. CLASS names its folder, and PORT the first of three ports.
classroom:
	@$(FIND_PROGRAM) && PATH="$(HUB):$$PATH" packaging/classroom/start "$(or $(CLASS),classroom)"

build:
	@scripts/build optimized >/dev/null

build-dev: build
	@scripts/build optimized --product=kubestep-dev >/dev/null

# Under sudo, an existing build is installed as it is: root rarely has the toolchain on its PATH.
install: $(if $(and $(SUDO_USER),$(wildcard $(BINARY))),,build)
	@scripts/install "$(DESTINATION)" $(BINARY)

uninstall:
	@scripts/install "$(DESTINATION)" --remove

reference:
	@$(VENV)/python scripts/field_tables.py > docs/reference/fields.md
	@$(FIND_PROGRAM) && "$$KUBESTEP" reference --lang en > docs/reference/commands.md \
	  && "$$KUBESTEP" reference --limits --lang en > docs/reference/limits.md \
	  && for name in $$("$$KUBESTEP" schema); do "$$KUBESTEP" schema $$name > docs/schemas/$$name.schema.json; done

# A static site: the showcase lessons for readers, replays of the sample transcripts, and a sample class report.
site: build-dev
	@python3 scripts/build_site.py $(BINARY) "$(or $(SITE),.build/site)"

# Regenerates the README's animation from the first lesson's transcript.
screenshot: needs-browser
	@$(FIND_PROGRAM) && $$(scripts/venv $(PACKAGES) pillow==11.3.0)/python scripts/screenshot.py "$$KUBESTEP" docs/images/web.gif

# An archive, a Debian package, a Python wheel and an OCI image, for people without a Swift toolchain.
dist: build
	@scripts/needs libacl1-dev libbz2-dev liblzma-dev libzstd-dev nettle-dev libbsd-dev libncurses-dev ncurses-base vim-tiny tzdata python3 binutils gcc
	@python3 packaging/dist.py .build dist

# Attaches the packages and their checksums to a new GitHub release. TAG must exist there, and be the program's version.
publish: dist
	@version=$$($(BINARY) --version | awk '{print $$NF}') && [ "$$TAG" = "$$version" ] \
	  || { echo "TAG must be the program's version, $$version" >&2; exit 2; }
	@scripts/needs gh
	@gh release create "$$TAG" dist/* --verify-tag --title "kubestep $$TAG" --notes "See CHANGELOG.md for what is new and how to upgrade."

# Gives each file the time of its last commit. In a new checkout, SwiftPM would otherwise ignore a restored .build folder.
restore-times:
	@scripts/needs git-restore-mtime
	@git restore-mtime --commit-time

# Installs each package in dist/, and a fresh clone, and uses it on a pseudo-terminal. CLONE names a folder to keep the clone in.
test-dist:
	@scripts/needs git skopeo umoci binutils vim-tiny
	@scripts/needs --no-install-recommends zsh fish
	$(PYTEST) Tests/Development/PackageTests --cases="$(CASES)" $(if $(CLONE),--clone="$(CLONE)")

needs-test:
	@scripts/needs python3 python3-pexpect asciinema strace tmux tzdata

needs-browser:
	@scripts/needs --no-install-recommends node-typescript
	@scripts/needs-browser $(VENV)/playwright

lint:
	@swift format lint --strict -r Sources Tests Package.swift
	@scripts/lint

# The build often leaves a core idle, on which the quoted targets run: they need no program.
test:
	@SPEED=fast scripts/suites test-build "test-tools lint" test-swift test-cli test-browser

# What CI runs besides `make test`.
test-slow:
	@SPEED=slow scripts/suites test-build "test-tools test-debug" test-swift test-cli test-browser test-course

test-full:
	@CONFIGURATION=optimized FULL=1 scripts/suites test-build "test-tools lint test-debug" test-safety test-course test-browser test-swift test-hashing test-cli

test-build:
	@scripts/build $(CONFIGURATION) --build-tests >/dev/null

test-tools: needs-test
	@$(MAKE) --no-print-directory needs-browser
	@echo "$(if $(FULL),$(HUB))" >/dev/null

test-debug:
	@scripts/debug-build $(if $(FULL),all)

test-swift: needs-test
	@$(SIGNALS) SWIFT_BACKTRACE=enable=no scripts/build $(CONFIGURATION) --test $(SWIFT_FILTER_$(SPEED)) $(if $(ONLY),--filter '$(ONLY)')

# The same for one target, such as TARGET=Controllers. Nothing above it is built.
test-target:
	@test -n "$(filter $(TARGET),$(TESTED))" || { echo "TARGET must be one of: $(TESTED)" >&2; exit 2; }
	@KUBESTEP_TEST_TARGET=$(TARGET)Tests $(MAKE) --no-print-directory test-swift CONFIGURATION=everyday

# The other suites use random hashing. Equal results with deterministic hashing prove that no hash order leaks.
test-hashing:
	@SWIFT_DETERMINISTIC_HASHING=1 $(MAKE) --no-print-directory test-swift ONLY=ScenarioTests
	@$(FIND_PROGRAM) && SWIFT_DETERMINISTIC_HASHING=1 "$$KUBESTEP" check architecture services practice

test-cli: needs-test
	@$(FIND_PROGRAM) && $(BUILD_DEV) && $(PYTEST_SUITE) Tests/Apps/CommandLineTests $(if $(ONLY),-k '$(ONLY)')

test-browser: needs-browser
	@$(FIND_PROGRAM) && $(BUILD_DEV) && $(PYTEST_SUITE) Tests/Apps/BrowserTests -k 'not playthrough $(if $(ONLY),and ($(ONLY)))'

# Plays whole lessons in Chromium and Firefox ESR, and one through JupyterHub. Screenshots go to .build/screenshots.
# FIREFOX names a Firefox to use instead of Debian's.
test-web: build needs-browser
	@scripts/needs --no-install-recommends fonts-noto-cjk $(if $(FIREFOX),,firefox-esr)
	KUBESTEP=$(abspath $(BINARY)) $$(scripts/venv $(PACKAGES) marionette_driver==3.8.0)/pytest Tests/Apps/BrowserTests -k playthrough

test-course:
	@$(FIND_PROGRAM) && "$$KUBESTEP" check $(if $(FULL),&& $(BUILD_DEV) && "$$KUBESTEP-dev" fuzz --seconds 4,--quick)

test-safety:
	@BRIEF=1 $(MAKE) --no-print-directory safety

# Random commands and faults, after which each world must recover. FIRST is the first seed.
simulate:
	@KUBESTEP_SEEDS="$(or $(FIRST),1) $(SEEDS)" $(MAKE) --no-print-directory test-swift ONLY=theWorldRecovers

# Proves every question and exam task as so many learners get them.
questions: build
	@$(BINARY) check practice --seeds $(SEEDS)

oracle: build-dev
	@$(BINARY)-dev oracle $(TABLES)

# Compares kubectl workflows, Compose files and small scripts with the real programs, which it installs. RECORD=1 updates the fixtures.
differential: build
	@scripts/differential/run $(BINARY) $(if $(RECORD),--record)

# STUDENTS and DURATION (in seconds) size the measurement of a class.
bench: build-dev needs-browser
	@PYTHON=$(VENV)/python scripts/bench/run $(BINARY) $(BASELINE)

# Records what this release stores, for the compatibility tests of later ones.
release-fixtures: build
	@KUBESTEP=$(BINARY) PYTHONPATH=scripts $(VENV)/python Tests/Apps/CommandLineTests/record_release.py

fuzz: build-dev
	@$(BINARY)-dev fuzz --runs $(or $(RUNS),20000)

# Random single changes of recordings: how many give another grade without a word in the report.
integrity: build-dev
	@$(BINARY)-dev integrity --runs $(or $(RUNS),10000)

# Attacks the program and prints a row for each of its promises. BRIEF=1 tries a tenth of the random inputs.
safety: build-dev
	@scripts/safety $(BINARY)

clean:
	@swift package clean
	@rm -rf .build/everyday .build/plain .build/inputs
