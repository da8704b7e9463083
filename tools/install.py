"""Installs the game for the Makefile, and says what it is doing. The arguments are extras, such as `test`.

Without extras, it leaves out Deno where pip has no wheel for it. That includes musl and glibc before 2.27,
which no environment marker in pyproject.toml can express.
"""

import subprocess
import sys
import tomllib
from pathlib import Path

PYPROJECT = tomllib.loads((Path(__file__).parents[1] / "pyproject.toml").read_text("utf-8"))
PIP = (sys.executable, "-m", "pip", "--disable-pip-version-check", "install", "--no-compile")
COMPILE_GAME = (sys.executable, "-m", "compileall", "-q", "engine", "levels", "tui", "strategikon")
COMPILE_LIBRARIES = (
    sys.executable,
    "-c",
    "import gc; gc.disable()\n"
    "import click, levels.format.stage_tables, tui.app.main\n"
    "from textual.widgets import TextArea",
)
"""Importing compiles the modules that the game needs first. Most of the others are never used."""


def libraries() -> list[str]:
    """The game's dependencies, except Deno."""
    return [each for each in PYPROJECT["project"]["dependencies"] if not each.startswith("deno")]


def download(requirements: list[str]) -> int:
    """Install these and the build backend, at the tested versions. Returns pip's exit code."""
    quiet = [] if sys.stdout.isatty() else ["--quiet"]
    backend = PYPROJECT["build-system"]["requires"]
    # Deno's source package only downloads the program that the wheel has, which would not start either.
    return subprocess.call(
        [*PIP, *quiet, "-c", "constraints.txt", "--only-binary=deno", *backend, *requirements]
    )


def say(text: str) -> None:
    print(text, flush=True)


def main(*extras: str) -> int:
    project = PYPROJECT["project"]
    tools = [each for extra in extras for each in project["optional-dependencies"][extra]]
    say(f"[1/3] Installing the libraries{', the test tools' if tools else ''} and Deno...")
    # Compile meanwhile: pip uses one core, and often waits for the network.
    with subprocess.Popen(COMPILE_GAME):
        failure = download([*project["dependencies"], *tools])
    if without_deno := failure and not extras:
        say("Trying again without Deno.")
        failure = download(libraries())
    if failure:
        return failure
    say("[2/3] Installing the game...")
    # This also hides setuptools' general warning about editable installations.
    if failure := subprocess.call([*PIP, "-qq", "--no-deps", "--no-build-isolation", "-e", "."]):
        return failure
    if without_deno:
        say("Installed without Deno. Blank pages will use a `deno` on the PATH, or else only the exact search.")
    say("[3/3] Compiling, so that it starts quickly...")
    return subprocess.call(COMPILE_LIBRARIES)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
