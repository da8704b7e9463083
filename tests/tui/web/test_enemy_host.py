"""The simulator's modules as blobs. tests/browser runs them."""

import re

import pytest

from engine.simulator.host import SCRIPTS, SimulatorUnavailableError
from tui.web.page.enemy_host import link


def linked(entry):
    """The published texts. The URL of each is its number."""
    texts = []
    link(entry, lambda text: texts.append(text) or f"blob:{len(texts) - 1}")
    return texts


def test_each_module_is_published_once_and_imported_by_its_url(tmp_path):
    main = """/** @import { T } from "./main.js" */
import {
  a,
  b as $c,
} from "./inner/a.js";
import "./b.js";
export * from "./b.js";
export const path = "./b.js";
"""
    (tmp_path / "inner").mkdir()
    for name, text in {"main.js": main, "inner/a.js": 'import * as b from "../b.js";', "b.js": ""}.items():
        (tmp_path / name).write_text(text)
    urls = [re.findall(r'"(.*)"', text) for text in linked(tmp_path / "main.js")]
    assert urls == [[], ["blob:0"], ["./main.js", "blob:1", "blob:0", "blob:0", "./b.js"]]


def test_an_import_cycle_is_reported(tmp_path):
    (tmp_path / "a.js").write_text('import "./b.js";')
    (tmp_path / "b.js").write_text('import "./a.js";')
    with pytest.raises(SimulatorUnavailableError, match=r"a\.js -> b\.js -> a\.js"):
        linked(tmp_path / "a.js")


def test_the_simulator_has_no_import_that_fails_in_a_browser():
    """Deno would accept a cycle, or an import that `link` does not find."""
    entries = [file for file in SCRIPTS.glob("*.js") if file.name != "deno_host.js"]
    code = re.sub(r"(?s:/\*.*?\*/)|//.*", "", "\n".join(text for file in entries for text in linked(file)))
    assert re.findall(r'\b(?:from |import |import\()"(?!blob:).*', code) == []
