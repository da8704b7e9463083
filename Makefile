# The main targets are `make play` and `make test`. Both create .venv if needed.
PYTHON ?= python3
ifeq ($(OS),Windows_NT)
  PYTHON := python
  BIN := .venv/Scripts
else
  BIN := .venv/bin
endif
INSTALL := $(BIN)/python tools/install.py
JOBS ?= auto
ARGS ?=

# If this is set, every subprocess that a test starts recompiles the whole game.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: play test check released browser soak audit lint bench mutants snapshots pictures docs clean ready

# `ready STAMP=...` creates the virtual environment, or recreates it if it is broken.
ready:
	@$(PYTHON) tools/make_venv.py
	@$(MAKE) --no-print-directory .venv/$(STAMP).stamp

play: STAMP = play
play: ready
	@$(BIN)/strategikon $(ARGS)

# Run this before every commit. It has the tests without a marker.
test: STAMP = test
test: ready
	$(BIN)/python -m pytest -m "not slow and not soak" --ignore=tests/released -n $(JOBS) $(ARGS)

# The linters, and the slow tests.
check: lint
	$(BIN)/python -m pytest -m "slow and not soak" --ignore=tests/released -n $(JOBS) $(ARGS)

# Replays the saved games, packs and submissions of every release.
released: STAMP = test
released: ready
	$(BIN)/python -m pytest -m "not soak" tests/released -n $(JOBS) $(ARGS)

# Builds the page and plays it in the Chromium on PATH.
browser: STAMP = browser
browser: ready
	$(BIN)/python -m pytest tests/browser -n $(JOBS) $(ARGS)

# Tests too slow for every change. CI runs them weekly. LEVEL=id selects those of one level.
# SCALE=2 doubles the examples of the random tests, and adds the cases that take minutes each.
soak: STAMP = test
soak: ready
	SOAK=1 $(BIN)/python -m pytest -m "soak or hypothesis" $(if $(LEVEL),--level=$(LEVEL)) -n $(JOBS) \
	  --timeout $$((1800 * $(or $(SCALE),1))) -rfEs --durations=25 $(ARGS)

# Runs the audits of the shipped levels that are due. LEVEL="id ..." selects levels.
audit: STAMP = play
audit: ready
	$(BIN)/strategikon check --audit tests/campaign/audits $(or $(LEVEL),levels/campaign)

ENEMY := engine/simulator/js
DENO := DENO_NO_UPDATE_CHECK=1 $(BIN)/deno
lint: STAMP = test
lint: ready
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/python -m mypy
	$(BIN)/lint-imports
	$(DENO) check --quiet --no-remote --no-npm --config $(ENEMY)/deno.json $(ENEMY)
	$(DENO) lint --quiet --config $(ENEMY)/deno.json $(ENEMY)
	$(DENO) fmt --quiet --check --config $(ENEMY)/deno.json $(ENEMY)

bench: STAMP = test
bench: ready
	$(BIN)/python -m benchmarks $(ARGS)

# Mutation testing (slow). ARGS="engine/model/eig_tree.py" tests one file.
mutants: STAMP = mutants
mutants: ready
	@$(BIN)/python -m tests.mutants $(ARGS)

# Review every changed snapshot before you commit it.
snapshots: STAMP = test
snapshots: ready
	$(BIN)/python -m pytest tests/tui/snapshots tests/tui/readable/test_every_level.py -m "" --snapshot-update

# Regenerate the screenshots in docs/.
pictures: STAMP = play
pictures: ready
	$(BIN)/python -m tui.capture.screenshots

# Regenerate the tables in docs/reference/.
docs: STAMP = play
docs: ready
	$(BIN)/python -m tools.reference

clean:
	rm -rf .venv build *.egg-info .mypy_cache .ruff_cache .pytest_cache .hypothesis .import_linter_cache

.venv/play.stamp: pyproject.toml constraints.txt
	@$(INSTALL)
	@touch $@

.venv/test.stamp: pyproject.toml constraints.txt
	@$(INSTALL) test
	@touch $@ .venv/play.stamp

.venv/browser.stamp: .venv/test.stamp
	@$(INSTALL) test browser
	@touch $@

.venv/mutants.stamp: .venv/test.stamp
	@$(INSTALL) test mutants
	@touch $@
