"""`strategikon assign`: writes each student's variant of a pack to a separate file."""

from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import TextIO

from levels.course.assignment import SUFFIX, variants_in
from levels.course.assignment_folder import (
    AssignmentFolder,
    StudentFile,
    as_assigned,
    earlier_assignment,
    in_assigned_format,
)
from levels.course.course_file import COURSE_FILE, open_course
from levels.course.grading.platforms.ledger import Enrollment
from levels.course.grading.reports.cells import table
from levels.course.identity import names_differ
from levels.course.instructions import Access, course_instructions
from levels.course.keys import make_key, read_key
from levels.course.moodle_zip import HANDOUT_ZIP, feedback_zip, participant_number
from levels.course.pack import Pack, has_own_cases, open_pack
from levels.course.publishing import handout_notes, pack_file
from levels.course.roster import Roster, Student, read_roster
from levels.course.shipped_weeks import week_or_path
from levels.course.variants import answers, why_no_variants, why_not_equivalent
from levels.format.io.errors import LevelErrors, file_error, line_errors, whole_file_error
from levels.format.io.files import reason
from levels.format.io.problems import join_words
from levels.format.io.sanitize import clean
from levels.phrases import count
from levels.store.outputs import Outputs
from tui.cli.commands.output import output_files, print_json
from tui.cli.commands.overwrites import same_file
from tui.cli.progress import counted
from tui.web.page.build import refuse_inside_site


def assign(
    file: str,
    *,
    roster: str | None = None,
    key_file: str | None = None,
    output: str | None = None,
    replace: bool = False,
    gradebook: str | None = None,
    page: str = "",
    install: str = "",
    as_json: bool = False,
    out: TextIO,
    err: TextIO,
) -> int:
    """Write an assignment of the pack `file` for each student on the roster, into the folder `output`.

    The course in the current folder supplies the options that are missing.
    """
    pack = open_pack(week_or_path(file))
    if course := open_course():
        pack = pack.with_due(course.due(pack.id))
        roster, key_file = roster or course.roster, key_file or course.key
        output, gradebook = output or str(course.folder(pack.id)), gradebook or course.gradebook(pack.id)
        page, install = page or course.tables.page, install or course.tables.install
    if not (roster and key_file and output):
        fix = f"or write a {COURSE_FILE} with `strategikon new course`"
        raise file_error("", f"assign needs --roster, --key-file and -o: pass them, {fix}")
    refuse_inside_site(output, key_file)
    if pack.assignment is not None:
        raise file_error(file, f"this assignment is for {pack.student}; use the original pack instead")
    students = read_roster(roster)
    refuse_shared_addresses(students)
    moodle = moodle_enrollment(students, gradebook)
    access = Access(page.strip(), install.strip())
    folder = Path(output)
    if any(same_file(roster, str(each / MAIL_MERGE)) for each in (folder, folder / SHARED)):
        raise file_error(roster, "is replaced on every run: copy it elsewhere to use it as the roster")
    require_private("--key-file", key_file, folder)
    key = _read_or_create_key(key_file, folder, err)
    notes = _format_notes(pack, folder, replace)
    pack = in_assigned_format(pack, None if replace else folder)
    current, pack = pack, pack if replace else as_assigned(pack, folder, key)
    levels = [_variant_report(pack, id) for id in counted(pack.ids, "levels")]
    plan = AssignmentFolder(folder, pack, key, students)
    files = plan.files
    if not replace:
        _refuse_changes(files)
    # Whoever opens the pack itself is dealt their own cases too.
    shared = pack_file(pack) if all(each["variants"] == 1 for each in levels) else None
    with output_files(err) as outputs:
        # Write the handout first: if Excel has locked its table, the next run can still tell who is new.
        handout = write_handout(outputs, folder, pack, files, access, moodle, shared)
        if course:
            outputs.write(course.pack(pack.id), pack_file(pack))
        for each in counted(files, "assignments"):
            outputs.write(each.path, each.content)
    for note in students.notes:
        print(f"{clean(roster)}: {note}", file=err)
    if updated := [id for id in pack.ids if pack.level(id) is not current.level(id)]:
        notes.append(
            f"an update has changed {join_words(updated)}; everyone gets the version that was already assigned"
        )
    if course and not pack.due:
        notes.append(f"there is no deadline. To set one, add a line for {pack.id} under [due] in {COURSE_FILE}")
    for note in (*notes, *handout_notes(pack)):
        print(f"{clean(output)}: {note}", file=err)
    if as_json:
        for level in levels:
            print_json(level, out)
        for each in files:
            print_json({"student": each.student.id, "name": each.student.name, "file": str(each.path)}, out)
    else:
        for level in levels if shared is None else ():
            print(_describe(level), file=out)
        print(f"{clean(output)}: {count(len(files), 'assignment')} of {pack.title}", file=out)
        if shared:
            link = f"which they open at {access.page}" if access.page else "or one link from `strategikon page`"
            advice = f"hand out one file to everybody, {folder / SHARED / pack.id}.pack, {link}"
            print(clean(f"No level has variants, so {advice}", 1000), file=out)
    for line in (*handout, *_changes(files), *plan.leftovers()):
        print(clean(line, len(line)), file=err)
    return 0


def _format_notes(pack: Pack, folder: Path, replace: bool) -> list[str]:
    """Say which format wins if the folder's assignments have another than the pack."""
    earlier = earlier_assignment(pack, folder)
    if earlier is None or earlier.format == pack.format:
        return []
    if replace:
        return [f"the assignments had format {earlier.format}, and now have the pack's format {pack.format}"]
    return [
        f"the assignments keep format {earlier.format}, although the pack has format {pack.format}. "
        "To change that, pass --replace"
    ]


def _read_or_create_key(file: str, folder: Path, err: TextIO) -> bytes:
    """Read the lecturer's key, or create one unless the folder has assignments made with an earlier key."""
    if Path(file).exists():
        return read_key(file)
    if any(folder.glob(f"*{SUFFIX}")):
        message = f"there is no such file, but {folder} has assignments: use the key they were created with"
        raise file_error(file, message)
    key = make_key(file)
    print(f"{clean(file)}: created a new key. Keep it secret; you will need it for grading", file=err)
    return key


def _variant_report(pack: Pack, id: str) -> dict[str, object]:
    """Report how many variants a level has, or why it has none. Rejects variants not proved equally hard."""
    variants = variants_in(pack, id)
    record: dict[str, object] = {"level": id, "variants": len(variants)}
    if has_own_cases(pack.level(id)):
        record["own_cases"] = True
    if len(variants) == 1:
        named = "it is listed under “alike” in pack.toml"
        return {**record, "why": named if id in pack.alike else why_no_variants(pack.level(id))}
    if pack.level(id).exam:
        return {**record, "questions": "of the same kinds"}
    problem = why_not_equivalent(variants)
    if problem:
        raise file_error(
            pack.file, f'{id}: {problem}: turn off its variants with alike = ["{id}"] in pack.toml'
        )
    return {**record, "par": [par for _, par in answers(variants[0])]}


def _describe(level: dict[str, object]) -> str:
    cases = ". Each student gets their own cases" if "own_cases" in level else ""
    if "why" in level:
        return f"{level['level']}: no variants, because {level['why']}{cases}"
    start = f"{level['level']}: {level['variants']} variants"
    if "questions" in level:
        return f"{start}, with different questions of the same kinds"
    return f"{start}, which exchange seats, and are proved to be equally hard{cases}"


def _refuse_changes(files: list[StudentFile]) -> None:
    """Refuse to change the levels of existing assignments, since students may have started them."""
    changed = [file for file in files if file.status == "changed"]
    if changed:
        more = f" (and {len(changed) - 1} more)" if len(changed) > 1 else ""
        message = (
            "already exists with different levels: use another folder, or --replace if no student has it yet. "
            "To correct a level, use --replace"
        )
        errors = [
            whole_file_error(str(file.path), f"{file.student.label} would get different levels: {file.cause}")
            for file in changed
        ]
        raise LevelErrors([whole_file_error(f"{changed[0].path}{more}", message), *errors])


def _changes(files: list[StudentFile]) -> list[str]:
    """Describe the changes since the previous run, if there was one."""
    totals = Counter(file.status for file in files)
    if totals["new"] == len(files):
        return []
    return [
        f"variants: {totals['unchanged']} unchanged, {totals['new']} new, {totals['changed']} changed",
        *(
            f"  {file.status}: {file.student.label}" + (f", because {file.cause}" if file.cause else "")
            for file in files
            if file.status != "unchanged"
        ),
    ]


# Writes the files for distributing assignments: instructions, a mail merge table and a zip for Moodle.

SHARED = "handout"
"""The subfolder for what the whole class may see. Nothing in it names a student."""
_INSTRUCTIONS = "students.md"
MAIL_MERGE = "mail-merge.csv"
_GET_WORKSHEET = (
    "enable “Offline grading worksheet” in the Moodle assignment, download the worksheet, "
    "and pass it as --gradebook"
)


def moodle_enrollment(roster: Roster, gradebook: str | None) -> Enrollment | None:
    """Join the roster with Moodle's grading worksheet, which may be the roster itself; None without one."""
    worksheet = read_roster(gradebook) if gradebook else roster
    if any(map(participant_number, worksheet.students)):
        return Enrollment(roster, worksheet)
    if gradebook:
        raise file_error(gradebook, f"has no Moodle participant numbers: {_GET_WORKSHEET}")
    return None


def refuse_shared_addresses(roster: Roster) -> None:
    """A mail merge would send one student's assignment to another."""
    first: dict[str, Student] = {}
    problems = {
        each.row.line: f"{each.label} has the e-mail address of {other.label} in line {other.row.line}: "
        "give each their own"
        for each in roster.students
        if each.email
        and names_differ(each.identifiers, (other := first.setdefault(each.email, each)).identifiers)
    }
    if problems:
        raise line_errors(roster.file, problems)


def require_private(option: str, file: str | None, assignments: Path | None = None) -> None:
    """Refuse a path in the shared folder of `assign`. `assignments` is the folder that it is about to write."""
    path = Path(file or "").resolve()
    for folder in (path, *path.parents) if file else ():
        is_planned = assignments is not None and folder.parent == assignments.resolve()
        if folder.name == SHARED and (is_planned or (folder / _INSTRUCTIONS).exists()):
            raise file_error(file or "", f"the whole class may see {folder}: give {option} a place outside it")


def write_handout(
    outputs: Outputs,
    folder: Path,
    pack: Pack,
    files: Sequence[StudentFile],
    access: Access,
    moodle: Enrollment | None,
    shared: bytes | None,
) -> list[str]:
    """Write the files into `folder`, and return a report. `shared` is the pack, if it suits everybody."""
    instructions, common = folder / SHARED / _INSTRUCTIONS, folder / SHARED / f"{pack.id}.pack"
    text = course_instructions(pack, access, file=common.name if shared else "")
    outputs.write(instructions, text.encode(), copies=folder)
    if shared:
        outputs.write(common, shared, copies=folder)
    advice = "" if access.page or access.install else ". Add --page or --install to say where to get the game"
    return [
        f"{instructions}: instructions for students{advice}",
        *_write_mail_merge(outputs, folder / MAIL_MERGE, files),
        *_write_moodle_zip(outputs, folder / HANDOUT_ZIP, pack, files, access, moodle),
        *(() if shared else _remove(outputs, common, folder)),
        # Up to 0.10.0, these two were in the shared folder.
        *(
            line
            for name in (MAIL_MERGE, HANDOUT_ZIP)
            for line in _remove(outputs, folder / SHARED / name, folder)
        ),
    ]


def _write_mail_merge(outputs: Outputs, path: Path, files: Sequence[StudentFile]) -> list[str]:
    rows = [("id", "name", "email", "file", "attachment", "status")]
    missing = []
    for file in files:
        student = file.student
        email = student.email or next((id for id in student.ids if "@" in id), "")
        rows.append((student.id, student.name, email, file.path.name, str(file.path.absolute()), file.status))
        if not email:
            missing.append(student.label)
    # Word and Excel need the byte order mark to recognize UTF-8.
    outputs.write(path, table(rows).encode("utf-8-sig", "replace"))
    if len(missing) == len(files):
        return [f"{path}: no e-mail addresses. For a mail merge, add an “email” column to the roster"]
    return [
        f"{path}: a mail merge for {count(len(files), 'student')}",
        *(f"  {label} has no e-mail address" for label in missing),
    ]


def _write_moodle_zip(
    outputs: Outputs,
    path: Path,
    pack: Pack,
    files: Sequence[StudentFile],
    access: Access,
    moodle: Enrollment | None,
) -> list[str]:
    if moodle is None:
        return _remove(outputs, path, path.parent)
    entries, skipped = [], []
    for file in files:
        row = moodle.row_of(file.student.id, ())
        if isinstance(row, str) or not participant_number(row):
            why = row if isinstance(row, str) else "no participant number"
            skipped.append(f"  left out {file.student.label}: {why}")
            continue
        text = course_instructions(pack, access, file.student.id, file.path.name)
        entries += [(row, file.path.name, file.content), (row, "instructions.txt", text.encode())]
    if not entries:
        return [
            "no zip for Moodle, because the worksheet matches nobody in the roster. "
            "Check that it is this course's; if it is anonymous, use the mail merge",
            *_remove(outputs, path, path.parent),
        ]
    outputs.write(path, feedback_zip(entries))
    return [f"{path}: feedback files for {count(len(files) - len(skipped), 'student')}", *skipped]


def _remove(outputs: Outputs, path: Path, copies: Path) -> list[str]:
    outputs.protect(path, copies=copies)
    try:
        path.unlink()
    except FileNotFoundError:
        return []
    except OSError as error:
        raise file_error(str(path), f"is out of date and cannot be removed: {reason(error)}") from None
    return [f"  removed the previous run's {path}"]
