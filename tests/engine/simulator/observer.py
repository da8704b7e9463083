"""Runs `observer.js`."""

import json
import subprocess
from pathlib import Path

from deno import find_deno_bin

from engine.simulator.deno_host import FLAGS


def observed(messages):
    done = subprocess.run(
        [find_deno_bin(), "run", *FLAGS, Path(__file__).with_name("observer.js")],
        input=json.dumps(messages),
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)
