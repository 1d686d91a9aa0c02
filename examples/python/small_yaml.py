"""Reads as much of YAML as a file of settings needs: blocks, brackets, quotes and comments. A real system takes a library.

Every scalar stays the text that was written, so that a secret such as 007 never turns into a number.
"""

import json
import re

from records import Refused

BLANKS = re.compile(r"(?:\s+|#.*|^%.*|^---(?!\S))*", re.M)
DOUBLE = r'"(?:[^"\\\n]|\\.)*"'
SINGLE = r"'(?:[^'\n]|'')*'"
IN_BLOCK = re.compile(rf"{DOUBLE}|{SINGLE}|[^\s\"'&*!|>\[\]{{}}](?:(?!:\s| #).)*")
IN_BRACKETS = re.compile(rf"{DOUBLE}|{SINGLE}|(?:(?!:[\s,\]}}]| #)[^,\[\]{{}}\n])+")


def load(text):
    reader = Reader(text.lstrip("\ufeff").replace("\r\n", "\n") + "\n")
    value = reader.block(-1)
    reader.expect(reader.column() < 0)
    return value


class Reader:
    def __init__(self, text):
        self.text, self.at = text, 0

    def column(self):
        """Goes on to the next thing that matters, and says how far that is indented; -1 at the end."""
        self.at = BLANKS.match(self.text, self.at).end()
        return -1 if self.at == len(self.text) else self.at - self.text.rfind("\n", 0, self.at) - 1

    def sees(self, *signs):
        self.column()
        return self.text.startswith(signs, self.at)

    def takes(self, *signs):
        """Passes over the first character of any of these signs, if it comes next."""
        is_there = self.sees(*signs)
        self.at += is_there
        return is_there

    def expect(self, holds):
        if not holds:
            raise Refused(f"line {self.text.count(chr(10), 0, self.at) + 1} cannot be read")

    def block(self, outer, is_of_key=False):
        """What is indented further than `outer`. The dashes of a list may stand right below its key."""
        column = self.column()
        if self.sees("- ", "-\n") and column + is_of_key > outer:
            items = []
            while self.column() == column and self.takes("- ", "-\n"):
                items.append(self.block(column))
            return items
        if column <= outer:
            return None
        if self.sees("[", "{"):
            return self.bracketed()
        first = self.scalar(IN_BLOCK)
        return self.mapping(first, column) if self.text.startswith(":", self.at) else first

    def mapping(self, key, column):
        entries = {}
        while True:
            self.expect(self.takes(":") and key not in entries)
            entries[key] = self.block(column, True)
            if self.column() != column:
                return entries
            key = self.scalar(IN_BLOCK)

    def bracketed(self):
        if self.takes("["):
            return self.until("]", self.bracketed)
        return dict(self.until("}", self.entry)) if self.takes("{") else self.scalar(IN_BRACKETS)

    def entry(self):
        key = self.scalar(IN_BRACKETS)
        self.expect(self.takes(":"))
        return key, None if self.sees(",", "}") else self.bracketed()

    def until(self, end, read):
        items = []
        while not self.takes(end):
            items.append(read())
            self.expect(self.takes(",") or self.sees(end))
        return items

    def scalar(self, form):
        self.column()
        found = form.match(self.text, self.at)
        self.expect(found)
        self.at, written = found.end(), found.group().rstrip()
        if re.fullmatch(DOUBLE, written):
            try:
                return json.loads(written)
            except ValueError:
                self.expect(False)
        if re.fullmatch(SINGLE, written):
            return written[1:-1].replace("''", "'")
        return None if written in ("null", "~") else written
