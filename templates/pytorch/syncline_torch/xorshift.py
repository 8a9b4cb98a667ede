"""Syncline's generator, xorshift128+, so that a run draws the same numbers as its simulation."""

from __future__ import annotations

import hashlib
import json
import struct


def seedWords(seed: int, purpose: str) -> list[int]:
    digest = hashlib.sha256(json.dumps([seed, 0, purpose], separators=(",", ":")).encode()).digest()
    return list(struct.unpack(">2Q", digest[:16]))


class Xorshift:
    def __init__(self, words: list[int]) -> None:
        self.words = words

    def nextBits(self) -> int:
        a, b = self.words
        mixed = a ^ (a << 23) % 2**64
        self.words[:] = b, mixed ^ b ^ (mixed >> 18) ^ (b >> 5)
        return (a + b) % 2**64

    def nextUniform(self) -> float:
        return ((self.nextBits() % 2**32 >> 5) * 2**26 + (self.nextBits() % 2**32 >> 6)) / 2**53

    def nextInteger(self, below: int) -> int:
        share = 2**32 // below
        while (word := self.nextBits() % 2**32) >= share * below:
            pass
        return word // share
