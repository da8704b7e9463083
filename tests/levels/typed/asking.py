"""Asks a failing run questions, as a player does."""

import re


def assert_tells(narrator, path):
    """Check that a fact is at the end of a path, such as "yes = 2 => VOTE => line 7".

    Its parts are regular expressions. Each but the last follows the links that begin with it, from the first
    screen on. The last must occur in an answer.
    """
    *links, fact = path.split(" => ")
    inquiry = narrator.inquiry
    answers, texts = [inquiry.summary], [narrator.text]
    for pattern in links:
        questions = {link.question for each in answers for link in each.links if re.match(pattern, link.text)}
        assert questions, f"no link “{pattern}” in {texts}"
        answers = list(map(inquiry.answer, questions))
        texts = [" ".join(finding.text for finding in each.findings) for each in answers]
    assert any(re.search(fact, each) for each in texts), f"no “{fact}” in {texts}"
