"""What `test_saved_tries.py` shares with other tests."""

from levels.typed.saved_tries import text_with_result


def result_of(ruling):
    return text_with_result(ruling).rpartition("# saved result: ")[2]
