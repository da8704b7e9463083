"""`strategikon page`, with small packages from a registry on 127.0.0.1."""

import errno
import hashlib
import json
import os
import tarfile
from base64 import b64encode
from contextlib import chdir
from http.server import BaseHTTPRequestHandler, HTTPServer
from io import BytesIO
from pathlib import Path
from threading import Thread
from zipfile import ZipFile

import pytest

from levels.classroom._publishing import zipped
from levels.classroom.pack import open_pack
from tests.tui.small_pack import LIES
from tui._page import build, downloads
from tui._page.downloads import Pin
from tui.cli import run

TARBALL, INDEX, WHEEL = "/npm/pyodide/-/pyodide-1.0.tgz", "/simple/lib/", "/files/lib-2.0.whl"


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.requests[self.path] = self.headers["Authorization"]
        answer = self.server.answers.get(self.path, 404)
        if isinstance(answer, int):
            self.send_error(answer)
        elif isinstance(answer, str):
            self.send_response(302)
            self.send_header("Location", answer)
            self.end_headers()
        elif answer is not None:
            self.send_response(200)
            self.end_headers()
            self.wfile.write(answer)

    def log_message(self, *_):
        pass


def tarball(name: str, content: bytes) -> bytes:
    buffer, entry = BytesIO(), tarfile.TarInfo(name)
    entry.size = len(content)
    with tarfile.open(fileobj=buffer, mode="w:gz") as archive:
        archive.addfile(entry, BytesIO(content))
    return buffer.getvalue()


def fingerprint(content: bytes) -> tuple[int, str]:
    return len(content), hashlib.sha256(content).hexdigest()


@pytest.fixture(autouse=True)
def registry(tmp_path, monkeypatch):
    npm, wheel = tarball("package/a.wasm", b"wasm"), zipped({"lib.py": b"x = 1", "lib.pyi": b""})
    pins = [
        Pin(
            "npm",
            "pyodide",
            "1.0",
            "pyodide-1.0.tgz",
            *fingerprint(npm),
            {"a.wasm": "pyodide-{version}/a.wasm"},
        ),
        Pin("pypi", "lib", "2.0", "lib-2.0.whl", *fingerprint(wheel)),
    ]
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(build, "read_pins", lambda: pins)
    monkeypatch.setattr(build, "game_files", lambda *_: {"game.py": b"1"})
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        listing = f'<a href="/files/lib-1.0.whl">old</a><a href="../..{WHEEL}#sha256=00">new</a>'
        server.answers, server.requests = {TARBALL: npm, INDEX: listing.encode(), WHEEL: wheel}, {}
        server.host = f"127.0.0.1:{server.server_port}"
        for name, (_, variables) in downloads.REGISTRIES.items():
            monkeypatch.setitem(downloads.REGISTRIES, name, (f"http://{server.host}/default", variables))
            for variable in variables:
                monkeypatch.delenv(variable, raising=False)
        monkeypatch.setenv("NPM_CONFIG_REGISTRY", f"http://{server.host}/npm/")
        monkeypatch.setenv("PIP_INDEX_URL", f"http://{server.host}/simple")
        monkeypatch.setenv("STRATEGIKON_CACHE", "cache")
        monkeypatch.setenv("no_proxy", "*")
        Thread(target=server.serve_forever, args=(0.005,)).start()
        yield server
        server.shutdown()


@pytest.fixture
def week(registry):
    write("week/pack.toml", '# Ada failed last year.\nformat = 1\nid = "week-3"\ntitle = "Week 3"\n')
    write("week/lies.toml", LIES)
    write("week/roster.csv", "id\nada\n")


def write(path: str, text: str) -> None:
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text(text, encoding="utf-8")


def page(*arguments: str) -> int:
    return run(["page", "-o", "site", *arguments])


def assign(key: str = "week/course.key", output: str = "out") -> int:
    return run(["assign", "week", "--roster", "week/roster.csv", "--key-file", key, "-o", output])


def site() -> dict[str, bytes]:
    files = filter(Path.is_file, Path("site").rglob("*"))
    return {file.relative_to("site").as_posix(): file.read_bytes() for file in files}


def manifest() -> dict:
    return json.loads(site()["site.json"])


def test_builds_a_site_and_lists_its_downloads(registry, capsys):
    assert page("--json") == 0
    out, err = capsys.readouterr()
    assert "Downloading 2 of 2 packages" in err
    assert f"[2/2] lib 2.0, 0.00 MB, {registry.host}" in err
    files, listed = site(), manifest()
    assert json.loads(out)["bytes"] == sum(map(len, files.values()))
    assert files.keys() == {"site.json", *listed["files"]}
    assert files[listed["pyodide"] + "a.wasm"] == b"wasm"
    assert listed["sizes"] == {name: len(files[name]) for name in ["pyodide-1.0/a.wasm", *listed["bundles"]]}
    assert [ZipFile(BytesIO(files[name])).namelist() for name in listed["bundles"]] == [["lib.py"], ["game.py"]]
    assert listed["pack"] is None


def test_second_build_is_offline_and_identical(registry):
    assert page() == 0
    first, registry.requests = site(), {}
    assert page() == 0
    assert (site(), registry.requests) == (first, {})


def test_only_a_damaged_cache_entry_is_downloaded_again(registry):
    assert page() == 0
    first, registry.requests = site(), {}
    write("cache/pyodide-1.0.tgz", "x" * len(registry.answers[TARBALL]))
    assert page() == 0
    assert (site(), list(registry.requests)) == (first, [TARBALL])


@pytest.mark.parametrize(
    ("path", "damage", "message"),
    [
        (WHEEL, lambda _: 503, "HTTP 503"),
        (WHEEL, lambda _: None, "closed connection"),
        (WHEEL, lambda content: content[:10], "received only 10 of"),
        (WHEEL, lambda content: content[::-1], "pinned SHA-256"),
        (WHEEL, lambda content: content + b"x", "pinned SHA-256"),
        (INDEX, lambda _: b"<h1>Log in to the campus network</h1>", "does not list lib-2.0.whl"),
    ],
)
def test_failed_download_leaves_no_site(registry, capsys, path, damage, message):
    registry.answers[path] = damage(registry.answers[path])
    assert page() == 2
    error = capsys.readouterr().err.splitlines()[-1]
    assert f"cannot download lib 2.0 from {registry.host}" in error
    assert message in error
    assert error.endswith("PIP_INDEX_URL")
    assert not Path("site").exists()
    assert os.listdir("cache") == ["pyodide-1.0.tgz"]


def test_mirror_password_is_neither_printed_nor_redirected(registry, monkeypatch, capsys):
    monkeypatch.delenv("PIP_INDEX_URL")
    monkeypatch.setenv("UV_DEFAULT_INDEX", f"http://ada:top%20secret@{registry.host}/simple/")
    registry.answers[WHEEL] = "/storage"
    assert page() == 2
    login = "Basic " + b64encode(b"ada:top secret").decode()
    assert registry.requests == {TARBALL: None, INDEX: login, WHEEL: login, "/storage": None}
    assert "secret" not in "".join(capsys.readouterr())


def test_mirror_must_be_a_url(registry, monkeypatch, capsys):
    monkeypatch.setenv("PIP_INDEX_URL", registry.host)
    assert page() == 2
    assert "PIP_INDEX_URL must be a URL" in capsys.readouterr().err


@pytest.mark.parametrize("path", ["site", "site/index.html", "site/site.json", "site/notes/week.txt"])
def test_other_files_are_never_replaced(registry, capsys, path):
    write(path, '{"files": []}')
    assert page() == 2
    assert "choose a new or empty folder" in capsys.readouterr().err
    assert (Path(path).read_text(), registry.requests) == ('{"files": []}', {})


@pytest.mark.parametrize("path", ["site/.course.key", "site/vendor/ada.assignment"])
def test_file_added_to_a_site_stops_the_build(capsys, path):
    assert page() == 0
    write(path, "private")
    before = site()
    assert page() == 2
    assert f"{Path(path)}: is not part of the site" in capsys.readouterr().err
    assert site() == before


def test_rebuild_removes_old_files_and_keeps_hosting_files(week, monkeypatch):
    write("site/.git/HEAD", "main")
    assert page("week") == 0
    libraries, game = manifest()["bundles"]
    write("site/CNAME", "course")
    monkeypatch.setattr(build, "game_files", lambda *_: {"game.py": b"2"})
    with chdir("site"):
        monkeypatch.setenv("STRATEGIKON_CACHE", "../cache")
        assert page("-o", ".") == 0
    assert site().keys() == {".git/HEAD", "CNAME", "site.json", *manifest()["files"]}
    assert site().keys() & {libraries, game, "week-3.pack"} == {libraries}


@pytest.mark.parametrize("rebuild", [False, True])
@pytest.mark.parametrize(
    ("method", "error", "code"),
    [("write_bytes", OSError(errno.ENOSPC, "No space left"), 2), ("rename", KeyboardInterrupt(), 130)],
)
def test_interrupted_write_is_rolled_back(week, monkeypatch, rebuild, method, error, code):
    if rebuild:
        assert page() == 0
    before, original = site(), getattr(Path, method)

    def fail_on_pack(path, argument):
        if path.suffix == ".pack":
            raise error
        return original(path, argument)

    monkeypatch.setattr(Path, method, fail_on_pack)
    assert page("week") == code
    assert (site(), Path("site").exists()) == (before, rebuild)


def test_pack_is_published_without_solutions_comments_or_other_files(week):
    write("week/course.key", "private")
    assert page("week") == 0
    published = Path("site", manifest()["pack"])
    assert open_pack(published).digest == open_pack("week").digest
    with ZipFile(published) as archive:
        assert sorted(archive.namelist()) == ["lies.toml", "pack.toml"]
        assert b"reference" not in archive.read("lies.toml")
        assert b"Ada" not in archive.read("pack.toml")


def test_several_packs_need_different_ids(week, capsys):
    write("earlier/pack.toml", 'format = 1\nid = "week-2"\ntitle = "Week 2"\norder = ["last-word"]')
    assert page("week", "earlier") == 0
    assert "?play=week-2.pack" in capsys.readouterr().out
    assert (manifest()["pack"], open_pack("site/week-2.pack").title) == ("week-3.pack", "Week 2")
    assert page("week", "week") == 2
    assert "also has the id “week-3”" in capsys.readouterr().err


def test_assignments_and_keys_are_refused(week, capsys):
    assert assign() == 0
    Path("renamed.pack").write_bytes(Path("out/ada.assignment").read_bytes())
    for path, message in [
        ("out/ada.assignment", "is for ada and must not be published"),
        ("renamed.pack", "is for ada and must not be published"),
        ("week/course.key", "is not a pack"),
        ("out", "there is no pack.toml"),
    ]:
        assert page(path) == 2
        assert message in capsys.readouterr().err
    assert not Path("site").exists()


def test_private_files_are_not_written_into_a_site(week, capsys):
    assert page() == 0
    before = site()
    assert assign(key="site/course.key") == assign(output="site") == assign(output="site/week/3") == 2
    assert run(["grade", "week", "-o", "site/marks.csv"]) == 2
    assert capsys.readouterr().err.count("would be published with the site") == 4
    assert site() == before
