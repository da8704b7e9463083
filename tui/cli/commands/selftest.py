"""`strategikon selftest`: plays the reference solution of every shipped level."""

from typing import TextIO

from levels.format import campaign
from tui.cli.commands.output import print_json
from tui.cli.progress import counted
from tui.view.reports.certification import certify


def selftest(*, as_json: bool = False, out: TextIO, err: TextIO) -> int:
    """Play the reference solution of each built-in level. Returns 1 if any fails."""
    code = 0
    pack = campaign.shipped()
    for id in counted(pack.ids, "levels"):
        certificate = certify(pack.level(id), plays=0)
        ok = not certificate.findings
        code = code if ok else 1
        if as_json:
            problems = [finding.message for finding in certificate.findings]
            record = {"id": id, "holds": ok, "stars": certificate.stars, "findings": problems}
            print_json(record, out)
        else:
            print(f"{'ok  ' if ok else 'FAIL'} {id}: {certificate.stars} of 3 stars", file=out)
            for finding in certificate.findings:
                print(f"     {finding.message}", file=out)
    return code
