# Everything goes through these targets; `make run` and `make test` are the two that a newcomer needs.
#   make run [PORT=8000] [HOST=127.0.0.1] [DATA_DIR=var]     start the site with its background work
#   make test                                                style, types, contracts and the quick tests, in minutes
#   make test ALL=yes [INSTALL=no]                           everything, before a release; installs programs where it may
#   make quick PART=evaluation/cycle/report                        style, types and the quick tests of one part
#   make part PART=evaluation/cycle/report                         all tests of one part
#   make chosen                                              what .ci/run adds: the gate, a slice, and what was changed last
#   make gate, make slice SLICE=3                            the first two by themselves
#   make simulate OFFICES=200 [SHRINK=120]                   drawn offices live through two years; STORY=… repeats one
#   make setup [WHEELS=folder]                               environment and assets only (offline: from wheels)
#   make python INTO=folder                                  fetches the pinned Python; setup does so where it is missing
#   make packages [ONLY=amd64]                               the installer and zip for Windows and two .deb, in dist/
#   make try-packages, make windows                          installs and uses them all, or only that for Windows
#   make folder PYTHON=python-3.15.1-embed-amd64.zip         a portable folder with a Python of your own
#   make bench, make screenshots                             figures, pictures
SHELL := /bin/bash
PY := .venv/bin/python
JOBS ?= $(shell nproc)
PYTEST = $(NICE) $(PY) $(MEASURED) -m pytest -n $(JOBS) --dist worksteal
# the tests start many programs: each module is compiled once, whatever the machine's habit
export PYTHONDONTWRITEBYTECODE :=

# a folder of wheels (`make wheelhouse` elsewhere) replaces the internet
PIP_SOURCE := $(if $(WHEELS),--no-index --find-links $(WHEELS))
# the lists are complete: without --no-deps Debian's pip looks for the newest of a package that another wants with an
# extra, and refuses it for want of a hash on the day on which a newer one comes out
PIP_EXACTLY := --disable-pip-version-check --require-hashes --no-deps
# on an office's machine the tools of the developers are not needed: make run PARTS=runtime
PARTS ?= runtime servers develop
REQUIREMENTS := $(PARTS:%=requirements/%.txt)

.PHONY: webkit python setup assets run wheelhouse packages try-packages folder windows test tools lint types contracts migrations test-quick on-sqlite in-browser on-postgresql gate slice part chosen test-sqlite test-sweeps test-covered test-services e2e quick simulate faults server bench screenshots

setup: .venv/.ready assets
# 3.14 as long as slipcover has no build for 3.15. An environment of another version is made anew.
PYTHON_VERSION := $(shell cat .python-version)
ENVIRONMENT := .venv/.python-$(PYTHON_VERSION)
$(ENVIRONMENT):
	@rm -rf .venv
	@python$(PYTHON_VERSION) -m venv .venv >/dev/null 2>&1 || { rm -rf .venv; \
	  $(MAKE) --no-print-directory python INTO=.venv/python && .venv/python/bin/python3 -m venv .venv; }
	@touch $@

# $(call FETCH_PYTHON,arguments): runs config/installers/pythons.py in a passing environment of the computer's own Python
define FETCH_PYTHON
helper=$$(mktemp -d); trap "rm -rf $$helper" EXIT; \
python3 -m venv $$helper || { echo "Python cannot make an environment. On Debian 12: apt install make python3-venv"; exit 1; }; \
$$helper/bin/pip install -q $(PIP_EXACTLY) $(PIP_SOURCE) -r requirements/pythons.txt && \
$$helper/bin/python -I config/installers/pythons.py $(1)
endef
python:
	@echo "Fetching Python $(PYTHON_VERSION) into $(or $(INTO),$(error Name a new folder: make python INTO=folder))."
	@$(call FETCH_PYTHON,$(or $(WHEELS),$$helper) --into $(INTO))

.venv/.ready: $(ENVIRONMENT) $(REQUIREMENTS)
	@echo "Installing the libraries into .venv. This takes a minute or two."
	@.venv/bin/pip install -q $(PIP_EXACTLY) $(PIP_SOURCE) $(REQUIREMENTS:%=-r %)
	@.venv/bin/pip check -q --disable-pip-version-check
	@touch $@
assets: .venv/.ready
	@$(PY) -m config.catalogues >/dev/null

run: setup
	@$(PY) manage.py serve

wheelhouse: $(ENVIRONMENT)  # on a machine with internet: a folder to carry to one without
	@$(call FETCH_PYTHON,wheelhouse)
	.venv/bin/pip download -q $(PIP_EXACTLY) -d wheelhouse $(patsubst %,-r %,$(sort $(REQUIREMENTS) requirements/servers.txt requirements/pythons.txt))
	@echo "Carry the folder wheelhouse/ beside the source; there: make run WHEELS=wheelhouse"

packages: setup  # wants nsis; build/ keeps what the next build can use again
	@$(PY) -m config.installers $(if $(WHEELS),--wheels $(WHEELS)) $(if $(ONLY),--only $(ONLY))

# PYTHON: python.org's embeddable package for Windows, or an archive of a Python for Linux that runs from any folder
FOLDER ?= dist/$(if $(filter %.zip,$(PYTHON)),windows,linux)
folder: setup  # everything in one folder to carry to an office's computer
	@$(PY) -m config.portable_folder $(PYTHON) $(FOLDER) $(if $(WHEELS),--wheels $(WHEELS))

# Markers decide where a test runs (pyproject.toml).
ON_SQLITE := not e2e and not services and not faults
ifeq ($(ALL),yes)
# Two parts run at a time, so that no core idles while a test waits for a server or a page; each prints when it ends.
test: tools lint contracts
	@$(MAKE) --no-print-directory -o setup -j2 --output-sync TOGETHER=yes test-sqlite types migrations e2e test-services
	@$(PY) -m tests.coverage_floor .coverage.json
	@$(PY) -m tests.tools report "make test" "Left out: 'make faults', 'make try-packages' and 'make bench'."
else
test: setup
	@$(MAKE) --no-print-directory -o setup -j2 --output-sync lint contracts
	@$(MAKE) --no-print-directory -o setup -j2 types test-quick
	@echo "make test: ended well. Left out: slow tests, sweeps, browser, servers, other programs, migrations and coverage." \
	  ".ci/run adds some of these, and 'make test ALL=yes' all."
endif
ifdef TOGETHER
test-covered: test-sweeps
test-services: test-sqlite
# browsers get half as many workers, and come first when the cores are busy
e2e: override JOBS := $(shell echo $$((($(JOBS) + 1) / 2)))
test-sqlite test-services: NICE := nice -n 3
# the last part has the cores to itself, and many of its tests wait for servers
test-services: override JOBS := $(shell echo $$(($(JOBS) + 1)))
endif

tools:  # the programs that tests run: tests/tools.py
	@python3 -m tests.tools install

# pytest's status when a part has no test of one kind
OR_NONE := || test $$? = 5
# the same answer every time; the larger runs draw their day and seed
test-quick quick: export TEST_NOW ?= 2027-06-15 10:00
test-quick quick: export TEST_SEED ?= quick
test-quick quick: export PYTHONHASHSEED ?= 1
test-quick: setup
	CI= ONLY_PYTHON=yes $(PYTEST) -q -m quick
quick: setup
	.venv/bin/ruff check . && .venv/bin/ruff format --check -q .
	.venv/bin/mypy --no-error-summary config workflows evaluation voting documents
	$(PYTEST) -q -x -m quick tests/$(PART) $(OR_NONE)
	@echo "make quick: ended well. Left out: all other parts, and the slow tests of this one, which 'make part' runs."

# On SQLite, in the browser, and on PostgreSQL with Redis: the tests with these MARKERS, of those that ARGUMENTS name.
# `make test` has run the quick ones on SQLite.
AFTER_TEST ?= and not quick
on-sqlite:
	$(PYTEST) -q -m "$(MARKERS) $(AFTER_TEST) and $(ON_SQLITE)" $(ARGUMENTS) $(OR_NONE)
in-browser:
	$(PYTEST) -q -m "$(MARKERS) and e2e" $(ARGUMENTS) $(OR_NONE)
on-postgresql:
	$(PY) -m tests.with_services $(PYTEST) -q -m "$(MARKERS) and not e2e and not once" $(ARGUMENTS) $(OR_NONE)
EVERYWHERE = $(MAKE) --no-print-directory -o setup on-sqlite in-browser on-postgresql

gate: migrations
	@$(EVERYWHERE) MARKERS=gate
	@$(PY) -m tests.tools report "make gate" "Left out: 'make test' and the slices."
slice: setup
	@$(EVERYWHERE) MARKERS="not gate and not faults" ARGUMENTS="--slice $(or $(SLICE),$(error Name one: make slice SLICE=3))"
	@$(PY) -m tests.tools report "make slice SLICE=$(SLICE)" \
	  "Left out: the other slices, coverage and 'make faults'. 'make test ALL=yes' runs all slices and coverage."
part: setup
	@$(EVERYWHERE) MARKERS="not faults" AFTER_TEST= ARGUMENTS=tests/$(PART)
	@$(PY) -m tests.tools report "make part" "Left out: all other parts, and the sweeps in tests/architecture."
# Two parts run at a time, as in `make test ALL=yes`.
chosen: setup
	@mkdir -p build
	@$(PY) -m pytest --collect-only -qqq --choose-into=build/chosen.txt | tee build/chosen-said.txt; exit $${PIPESTATUS[0]}
	@$(EVERYWHERE) migrations -j2 --output-sync BESIDE=yes MARKERS="not faults" ARGUMENTS=@build/chosen.txt
	@cat build/chosen-said.txt
	@$(PY) -m tests.tools report "make chosen" "Left out too: the other slices, coverage and 'make faults'."
ifdef BESIDE
in-browser on-postgresql: override JOBS := $(shell echo $$((($(JOBS) + 1) / 2)))
on-sqlite: NICE := nice -n 3
endif

lint: setup
	.venv/bin/ruff check .
	.venv/bin/ruff format --check .
	.venv/bin/djlint --lint --quiet config voting workflows evaluation
types: setup
	.venv/bin/mypy --no-error-summary config workflows evaluation voting documents
contracts: setup
	.venv/bin/lint-imports --no-cache
# Of other people's migrations we choose none. Ours are linted on PostgreSQL, where old code runs beside a new schema
# during an upgrade; on SQLite the linter takes every rebuilt table for a new NOT NULL column.
# 0012_stage_keys only widens two text columns, which the linter cannot tell from narrowing them.
# Those after 0001_initial in --ignore-name are refused only for a unique index on a column that they add, empty.
# Those of the last three also have old columns, but are weaker than the constraint that they replace.
OWN_APPS = $(notdir $(patsubst %/migrations,%,$(wildcard */migrations evaluation/*/*/migrations)))
migrations: setup
	@data=$$(mktemp -d); trap "rm -rf $$data" EXIT; export DATA_DIR=$$data; set -x; \
	  $(PY) manage.py check && $(PY) manage.py makemigrations --skip-checks --check --dry-run && \
	  $(PY) -m tests.with_services $(PY) manage.py lintmigrations --skip-checks --quiet ok ignore --no-cache --project-root-path . \
	    --ignore-name 0012_stage_keys 0001_initial 0003_subjects 0005_bare_names \
	    0002_terms_and_objections 0006_number_series 0007_number_issuer --include-apps $(OWN_APPS)

test-sqlite: test-sweeps test-covered
# A sweep says little about what is checked: branch coverage, into .coverage.json, is that of the other tests.
test-sweeps: setup
	$(PYTEST) -m "$(ON_SQLITE) and sweep"
test-covered: MEASURED := -m slipcover --json --out .coverage.json
test-covered: setup
	$(PYTEST) -m "$(ON_SQLITE) and not sweep"
test-services: setup  # every test to which the database or the broker could make a difference
	$(PY) -m tests.with_services $(PYTEST) -m "not e2e and not once and not faults"
e2e: setup
	$(PYTEST) -m e2e tests/e2e
simulate: export OFFICES ?= 10
simulate: setup  # SHRINK: seconds in which to make each failing story plainer
	$(PYTEST) -q --tb=short --show-capture=no $(if $(STORY),-n 0) tests/simulation/test_offices.py -k drawn_office
webkit: setup  # casts a ballot in WebKitGTK; wants webkit2gtk-driver, xvfb and xauth
	xvfb-run --auto-servernum $(PY) -m pytest tests/webkit_ballot.py

screenshots: export TEST_NOW ?= 2026-12-08 10:00
screenshots: setup  # pictures of the documentation, into docs/pictures/
	$(PY) -m pytest -q -p no:randomly tests/e2e/screenshots.py

faults: setup  # servers of a city fail while people vote and work; wants PostgreSQL, Redis, RabbitMQ and PgBouncer, and root for one
	$(PY) -m pytest -m faults
server: setup  # as root: the script for servers on a bare Debian 12 in a folder; wants debootstrap and systemd-container
	tests/servers/drill
try-packages: setup  # as root: what `make packages` left in dist/; it names the programs that it wants
	$(PY) -m tests.packages.run
windows: packages  # the same, for the installer and the zip under Wine alone
	$(PY) -m tests.packages.run windows

BENCHES ?= term casting hall scores evening slips papers pack deployment buttons idle first_start tables suggestion_import archive mishaps \
  sheets saves returns year_size duty points suggestions stations pages daily_copy
bench: setup  # all of them, even after one that is over its budget; wants PostgreSQL and wrk
	@over=; for name in $(BENCHES); do \
	  echo "== python -m tests.bench.$$name"; $(PY) -m tests.bench.$$name || over="$$over $$name"; \
	done; \
	if [ -n "$$over" ]; then echo "Over budget, or failed:$$over"; exit 1; fi; echo "All within their budgets."
