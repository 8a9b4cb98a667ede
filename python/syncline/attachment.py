"""Keeps large data in the attributes of a data frame."""

from __future__ import annotations

import hashlib
import json
from typing import Any


class Attachment(str):
    """A hash that carries its content.

    pandas copies, compares and prints attributes, and writes them to Parquet; all of these see only the hash.
    """

    text: str

    @classmethod
    def of(cls, content: Any) -> Attachment:
        text = json.dumps(content)
        attachment = cls(hashlib.sha256(text.encode()).hexdigest()[:16])
        attachment.text = text
        return attachment

    def content(self) -> Any:
        return json.loads(self.text)

    def __deepcopy__(self, memo: object) -> Attachment:
        return self
