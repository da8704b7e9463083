"""Installs the game for `make play`, and leaves out Deno where pip has no wheel for it.

That includes musl and glibc before 2.27, which no environment marker in pyproject.toml can express.
"""

import subprocess
import sys
import tomllib
from pathlib import Path

PIP = (
    sys.executable,
    "-m",
    "pip",
    "--disable-pip-version-check",
    "install",
    "--quiet",
    "-c",
    "constraints.txt",
)


def libraries() -> list[str]:
    """The game's dependencies, except Deno."""
    project = tomllib.loads((Path(__file__).parents[1] / "pyproject.toml").read_text("utf-8"))["project"]
    return [each for each in project["dependencies"] if not each.startswith("deno")]


def main() -> int:
    # Deno's source package only downloads the program that the wheel has, which would not start either.
    if subprocess.call([*PIP, "--only-binary", "deno", "-e", "."]) == 0:
        return 0
    print("Trying again without Deno.", flush=True)
    if failure := subprocess.call([*PIP, *libraries()]) or subprocess.call([*PIP, "--no-deps", "-e", "."]):
        return failure
    print("Installed without Deno. Blank pages will use a `deno` on the PATH, or else offer a slower enemy.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
