"""The paragraph styles of the papers by GB/T 9704-2012. Word shows their Chinese names."""

from dataclasses import dataclass
from xml.sax.saxutils import quoteattr

from documents.layout.fonts import ALL, BLACK, BODY, KAI, LATIN, SONG, TITLE, Font
from documents.layout.house_style import STANDARD, HouseStyle
from documents.layout.page import PITCH

W_NS = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
SIZE_2, SIZE_3, SIZE_4, SIZE_SMALL_4, SIZE_5 = 44, 32, 28, 24, 21  # half points: 22, 16, 14, 12, 10.5 pt
SIZE_SMALL_5 = 18
# 16 pt type on a pitch of 15.79 pt; a twentieth more than the exact 4.2, or the 28th character would not fit
_TIGHT = '<w:spacing w:val="-5"/>'
_NO_GAPS = '<w:overflowPunct w:val="0"/><w:autoSpaceDE w:val="0"/><w:autoSpaceDN w:val="0"/><w:snapToGrid w:val="0"/>'
_EXACT = f'<w:spacing w:line="{PITCH}" w:lineRule="exact"/>'
_TWO_CHARS = '<w:ind w:firstLineChars="200" w:firstLine="632"/>'
_UNDER_LABEL = '<w:ind w:left="1580" w:hanging="948"/>'  # two characters in; further lines behind “出席：”


_BODY = f'{_EXACT}{_TWO_CHARS}<w:jc w:val="both"/>'
_BUILT_IN = {
    "Title",
    "heading 1",
    "heading 2",
}  # Word calls them 标题, 标题 1, 标题 2 and navigates by them


@dataclass(frozen=True, slots=True)
class Style:
    """One paragraph style. `layout` is XML of w:pPr in the order of the schema."""

    id: str
    name: str
    font: Font
    size: int
    layout: str
    extra: str = ""  # further XML of w:rPr behind the size
    next: str = ""  # the style of the paragraph that follows; empty: the same


_FILLED = '<w:shd w:val="clear" w:color="auto" w:fill="7F7F7F"/>'  # behind blanks it is a bar


def _lines(size: int, around: int = 0) -> str:
    """Exact, since an automatic line is as high as its font likes."""
    space = f' w:before="{around}" w:after="{around}"' if around else ""
    return f'<w:spacing{space} w:line="{size * 14}" w:lineRule="exact"/>'


def _cells(kind: str, size: int) -> tuple[Style, ...]:
    name = {"": "", "Small": "（小）", "Large": "（大）"}[kind]
    return (
        Style(f"Cell{kind}", f"表格文字{name}", BODY, size, f'{_lines(size)}<w:jc w:val="center"/>'),
        Style(f"CellLeft{kind}", f"表格文字左{name}", BODY, size, f'{_lines(size)}<w:jc w:val="left"/>'),
        Style(f"CellHead{kind}", f"表格栏目{name}", BLACK, size, f'{_lines(size)}<w:jc w:val="center"/>'),
        Style(f"CellBar{kind}", f"表格条形图{name}", BODY, size, f'{_lines(size)}<w:jc w:val="left"/>', _FILLED),
    )


STYLES = (
    Style("Title9704", "Title", TITLE, SIZE_2, f'<w:keepNext/>{_EXACT}<w:jc w:val="center"/>', next="Body"),
    Style("Subtitle", "公文副标题", KAI, SIZE_3, f'{_EXACT}<w:jc w:val="center"/>'),
    Style("Addressee", "主送机关", BODY, SIZE_3, _EXACT, next="Body"),
    Style("Body", "公文正文", BODY, SIZE_3, _BODY),
    Style("Heading1", "heading 1", BLACK, SIZE_3, f'<w:keepNext/>{_BODY}<w:outlineLvl w:val="0"/>', next="Body"),
    Style("Heading2", "heading 2", KAI, SIZE_3, f'<w:keepNext/>{_BODY}<w:outlineLvl w:val="1"/>', next="Body"),
    Style("Centered", "公文居中", BODY, SIZE_3, f'{_EXACT}<w:jc w:val="center"/>'),
    Style("Attachment", "附件说明", BODY, SIZE_3, f'{_EXACT}{_TWO_CHARS}<w:jc w:val="left"/>'),
    Style("Attendance", "出席名单", BODY, SIZE_3, f'{_EXACT}{_UNDER_LABEL}<w:jc w:val="both"/>'),
    Style("AttachmentMark", "附件序号", BLACK, SIZE_3, _EXACT),
    Style("Signature9704", "公文署名", BODY, SIZE_3, f'<w:keepNext/>{_EXACT}<w:jc w:val="right"/>'),
    Style("Date9704", "公文日期", BODY, SIZE_3, f'{_EXACT}<w:jc w:val="right"/>'),
    Style("Stage", "主持提示", KAI, SIZE_3, f'<w:keepNext/>{_EXACT}{_TWO_CHARS}<w:jc w:val="both"/>'),
    Style(
        "FormTitle",
        "表格标题",
        TITLE,
        SIZE_2,
        '<w:keepNext/><w:spacing w:after="120" w:line="580" w:lineRule="exact"/>'
        '<w:jc w:val="center"/><w:outlineLvl w:val="0"/>',
    ),
    Style("Note", "表格说明", BODY, SIZE_SMALL_4, f'{_lines(SIZE_SMALL_4, 60)}<w:jc w:val="both"/>'),
    Style("NoteRight", "表格落款", BODY, SIZE_SMALL_4, f'{_lines(SIZE_SMALL_4, 60)}<w:jc w:val="right"/>'),
    *_cells("", SIZE_SMALL_4),
    *_cells("Small", SIZE_5),
    *_cells("Large", SIZE_4),
    Style("Digest", "摘要数字", SONG, SIZE_SMALL_5, f'{_lines(SIZE_SMALL_5)}<w:jc w:val="left"/>'),
    Style("Marker", "重复与条件", BODY, SIZE_5, "<w:keepNext/>", '<w:color w:val="808080"/>'),
    Style("PageNumber", "公文页码", SONG, SIZE_4, '<w:spacing w:line="280" w:lineRule="exact"/>'),
)


def _fonts(font: Font, house: HouseStyle, latin: str = "") -> str:
    latin = latin or house.latin_font
    names = {"ascii": latin, "hAnsi": latin, "eastAsia": house.name_of(font), "cs": latin}
    return "<w:rFonts" + "".join(f" w:{kind}={quoteattr(name)}" for kind, name in names.items()) + "/>"


def _split(layout: str) -> str:
    """LibreOffice takes these from the style itself only, not from the one it is based on."""
    keep = "<w:keepNext/>"
    return keep + _NO_GAPS + layout.removeprefix(keep) if layout.startswith(keep) else _NO_GAPS + layout


def _style(style: Style, house: HouseStyle) -> str:
    latin = {"PageNumber": SONG.name, "Digest": "Courier New"}.get(style.id, "")
    color, rest = (style.extra, "") if style.extra.startswith("<w:color") else ("", style.extra)
    own = "" if style.name in _BUILT_IN else ' w:customStyle="1"'
    following = f'<w:next w:val="{style.next}"/>' if style.next else ""
    return (
        f'<w:style w:type="paragraph"{own} w:styleId="{style.id}"><w:name w:val="{style.name}"/>'
        f'<w:basedOn w:val="Base"/>{following}<w:qFormat/><w:pPr>{_split(style.layout)}</w:pPr>'
        f"<w:rPr>{_fonts(style.font, house, latin)}{color}{_TIGHT if style.size == SIZE_3 else ''}"
        f'<w:sz w:val="{style.size}"/><w:szCs w:val="{style.size}"/>{rest}</w:rPr></w:style>'
    )


def styles_xml(house: HouseStyle = STANDARD) -> str:
    """word/styles.xml.

    No extra space between Latin and Chinese letters and no hanging punctuation, so that 28 characters fit on a line
    (LibreOffice 7.4 ignores both settings). Spacing is exact: word processors apply a grid differently.
    """
    return (
        f'<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n<w:styles xmlns:w="{W_NS}"><w:docDefaults>'
        f"<w:rPrDefault><w:rPr>{_fonts(BODY, house)}"
        f'<w:sz w:val="{SIZE_3}"/><w:szCs w:val="{SIZE_3}"/>'
        '<w:lang w:val="en-US" w:eastAsia="zh-CN" w:bidi="ar-SA"/></w:rPr></w:rPrDefault>'
        "<w:pPrDefault/></w:docDefaults>"
        # 正文, which people choose themselves, looks like the text; the other styles are not based on its indent
        '<w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:name w:val="Normal"/><w:qFormat/>'
        f'<w:pPr><w:widowControl w:val="0"/>{_NO_GAPS}{_BODY}</w:pPr><w:rPr>{_TIGHT}</w:rPr></w:style>'
        '<w:style w:type="paragraph" w:customStyle="1" w:styleId="Base"><w:name w:val="公文基准"/><w:semiHidden/>'
        f'<w:pPr><w:widowControl w:val="0"/>{_NO_GAPS}<w:ind w:firstLineChars="0" w:firstLine="0"/></w:pPr>'
        '<w:rPr><w:snapToGrid w:val="0"/></w:rPr></w:style>'
        '<w:style w:type="table" w:default="1" w:styleId="TableNormal"><w:name w:val="Normal Table"/>'
        '<w:uiPriority w:val="99"/><w:semiHidden/><w:tblPr><w:tblInd w:w="0" w:type="dxa"/><w:tblCellMar>'
        '<w:top w:w="0" w:type="dxa"/><w:left w:w="108" w:type="dxa"/><w:bottom w:w="0" w:type="dxa"/>'
        '<w:right w:w="108" w:type="dxa"/></w:tblCellMar></w:tblPr></w:style>'
        + "".join(_style(style, house) for style in STYLES)
        + '<w:style w:type="character" w:customStyle="1" w:styleId="Label"><w:name w:val="名单标目"/>'
        + f"<w:rPr>{_fonts(BLACK, house)}</w:rPr></w:style></w:styles>"
    ).replace(_EXACT, _EXACT.replace(str(PITCH), str(house.pitch)))


def font_table_xml(house: HouseStyle = STANDARD) -> str:
    """word/fontTable.xml: the official fonts and what Windows calls its own of the kind."""
    fonts = "".join(
        f"<w:font w:name={quoteattr(name)}><w:altName w:val={quoteattr(font.other)}/>"
        '<w:charset w:val="86"/><w:family w:val="auto"/><w:pitch w:val="variable"/></w:font>'
        for name, font in {house.name_of(font): font for font in ALL}.items()
    )
    return f'<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n<w:fonts xmlns:w="{W_NS}">{fonts}</w:fonts>'


_THEME_COLOURS = {
    "dk1": "000000", "lt1": "FFFFFF", "dk2": "333333", "lt2": "EEEEEE", "accent1": "C00000", "accent2": "7F7F7F",
    "accent3": "A5A5A5", "accent4": "595959", "accent5": "404040", "accent6": "262626", "hlink": "0000FF",
    "folHlink": "800080",
}  # fmt: skip


def _theme_font(name: str, font: Font) -> str:
    return f'<a:{name}><a:latin typeface="{LATIN}"/><a:ea typeface="{font.name}"/><a:cs typeface=""/></a:{name}>'


def theme_xml() -> str:
    """word/theme/theme1.xml. The papers do not use it, but Word requires it."""
    colours = "".join(f'<a:{name}><a:srgbClr val="{value}"/></a:{name}>' for name, value in _THEME_COLOURS.items())
    fill = '<a:solidFill><a:schemeClr val="phClr"/></a:solidFill>'
    line = f'<a:ln w="6350">{fill}</a:ln>'
    effect = "<a:effectStyle><a:effectLst/></a:effectStyle>"
    return (
        '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
        '<a:theme xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main" name="公文"><a:themeElements>'
        f'<a:clrScheme name="公文">{colours}</a:clrScheme>'
        f'<a:fontScheme name="公文">{_theme_font("majorFont", TITLE)}{_theme_font("minorFont", BODY)}</a:fontScheme>'
        f'<a:fmtScheme name="公文"><a:fillStyleLst>{fill * 3}</a:fillStyleLst><a:lnStyleLst>{line * 3}</a:lnStyleLst>'
        f"<a:effectStyleLst>{effect * 3}</a:effectStyleLst><a:bgFillStyleLst>{fill * 3}</a:bgFillStyleLst>"
        "</a:fmtScheme></a:themeElements></a:theme>"
    )
