"""Writes runtime/charts/files/generated/pdf-font.ts: the characters of Arimo and DejaVu Sans that a PDF embeds.

Run from the root: `python3 scripts/generate/reduce-font.py`. Needs the Debian packages fonts-croscore, fonts-dejavu-core
and python3-fonttools.
"""
import base64
import io
import json
import zlib

from fontTools import subset
from fontTools.pens.transformPen import TransformPen
from fontTools.pens.ttGlyphPen import TTGlyphPen
from fontTools.ttLib import TTFont

SOURCE = "/usr/share/fonts/truetype/croscore/Arimo-Regular.ttf"
TARGET = "runtime/charts/files/generated/pdf-font.ts"
# ASCII, Latin-1, Latin Extended-A and Greek.
RANGES = [(0x20, 0x7E), (0xA0, 0x17F), (0x391, 0x3A1), (0x3A3, 0x3A9), (0x3B1, 0x3C9)]
SIGNS = "€…‘’“”•–—−≤≥∞≈≠∇∂←→√‖∑"

FALLBACK_SOURCE = "/usr/share/fonts/truetype/dejavu/DejaVuSans.ttf"
# Accents, more Greek, Cyrillic, punctuation, arrows, mathematical operators, brackets and blackboard letters.
FALLBACK_RANGES = [
    (0x300, 0x30C), (0x31B, 0x31B), (0x323, 0x328), (0x3D1, 0x3D6), (0x400, 0x45F), (0x490, 0x491), (0x2010, 0x2022),
    (0x2030, 0x2033), (0x2190, 0x2199), (0x21D0, 0x21D5), (0x2200, 0x22C6), (0x2308, 0x230B), (0x27E8, 0x27E9),
]
FALLBACK_SIGNS = "ϱϵℂℒℓℕℙℚℝℤ𝔼𝟙↦⋯⁄■□▲△▼▽◆◇○●★☆✓✗⩽⩾"

font = TTFont(SOURCE, recalcTimestamp=False)

# Arimo has no nabla: the increment sign is turned upside down and takes its code.
increment = font.getBestCmap()[ord("∆")]
pen = TTGlyphPen(None)
height = font["glyf"][increment].yMax
font.getGlyphSet()[increment].draw(TransformPen(pen, (-1, 0, 0, -1, font["hmtx"][increment][0], height)))
font["glyf"][increment] = pen.glyph()
for table in font["cmap"].tables:
    if table.isUnicode():
        table.cmap[ord("∇")] = increment


def reduced(name: str, source: TTFont, ranges: list[tuple[int, int]], signs: str) -> str:
    """Returns the font with only these characters, as a `PdfFont` in JSON."""
    codes = [code for first, last in ranges for code in range(first, last + 1)] + [ord(sign) for sign in signs]
    options = subset.Options(hinting=False, layout_features=[], name_IDs=[0, 6], notdef_outline=True)
    options.drop_tables += ["GSUB", "GPOS", "GDEF", "gasp", "kern", "MATH", "FFTM"]
    subsetter = subset.Subsetter(options)
    subsetter.populate(unicodes=codes)
    subsetter.subset(source)
    file = io.BytesIO()
    source.save(file)
    names = source.getBestCmap()
    scale = 1000 / source["head"].unitsPerEm
    return json.dumps({
        "name": name,
        "characters": "".join(map(chr, codes)),
        "glyphs": [source.getGlyphID(names[code]) for code in codes],
        "widths": [round(scale * source["hmtx"][glyph][0]) for glyph in source.getGlyphOrder()],
        "box": [round(scale * getattr(source["head"], side)) for side in ("xMin", "yMin", "xMax", "yMax")],
        "fileSize": len(file.getvalue()),
        "file": base64.a85encode(zlib.compress(file.getvalue(), 9)).decode(),
    })


fallback = TTFont(FALLBACK_SOURCE, recalcTimestamp=False)
with open(TARGET, "w", encoding="utf8") as target:
    target.write(f"""/** Written by scripts/generate/reduce-font.py; do not edit. The licences of the fonts are in ../NOTICE.txt. */
export interface PdfFont {{
  readonly name: string;
  readonly characters: string;
  /** The glyph of each character. */
  readonly glyphs: readonly number[];
  /** The width of each glyph, in thousandths of the font size. */
  readonly widths: readonly number[];
  readonly box: readonly number[];
  /** Bytes of the TrueType file. */
  readonly fileSize: number;
  /** The file, deflated and in ASCII85. */
  readonly file: string;
}}

export const FONTS: readonly PdfFont[] = [
  {reduced("Arimo", font, RANGES, SIGNS)},
  {reduced("DejaVuSans", fallback, FALLBACK_RANGES, FALLBACK_SIGNS)},
];
""")
