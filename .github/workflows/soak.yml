name: soak
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
jobs:
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
          cache: pip
      - run: make soak PYTHON=python
  # Adds the large samples for the checker and its reference implementations.
  scaled:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        folder: [tests/engine, tests/levels/cards, tests/levels/typed]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
          cache: pip
      - run: make soak PYTHON=python SCALE=2 ARGS=${{ matrix.folder }}
  # Runs the audits that have no recorded pass. The last step prints their new records, for you to commit.
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
          cache: pip
      - run: make audit PYTHON=python
        timeout-minutes: 350
      - run: git add tests/campaign/audits && git diff --cached
        if: always()
  # Shows whether the upper bound on Textual in pyproject.toml can be raised. It also compares the snapshots.
  # Never upload snapshot_report.html: it contains the job's environment variables.
  newest-textual:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.15"
          cache: pip
      - run: make ready STAMP=test PYTHON=python
      - run: .venv/bin/python -m pip install --upgrade textual
      - run: .venv/bin/python -m pytest tests/tui -n auto
