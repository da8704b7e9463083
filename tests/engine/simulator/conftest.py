import shutil
from pathlib import Path

import pytest

from engine.simulator import deno_host


@pytest.fixture
def scripts(tmp_path, monkeypatch):
    """A folder in which Deno finds stand_in.js in place of the simulator."""
    folder = tmp_path / "año 1 #js"
    folder.mkdir()
    shutil.copy(deno_host.SCRIPTS / "deno_host.js", folder)
    shutil.copy(Path(__file__).with_name("stand_in.js"), folder / "worker.js")
    monkeypatch.setattr(deno_host, "SCRIPTS", folder)
    return folder
