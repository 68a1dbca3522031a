"""The one rule that masks a text."""

import pytest

from evaluation.base.core.free_text.personal_details import masked, without_numbers


@pytest.mark.parametrize(
    ("text", "printed"),
    [
        ("水渠堵了 138.0013.8000", "水渠堵了 ×××"),
        ("身份证340102 19750315 123X，请回电1380 013 8000", "身份证×××，请回电×××"),
        ("340102-1975-03-15-1234没办", "×××没办"),
        ("三四〇一〇二一九七五〇三一五一二三X", "×××"),
        ("1 3 8 0 0 1 3 8 0 0 0", "×××"),
        ("１３８．００１３．８０００", "×××"),
        ("13800138000/13900139000", "×××/×××"),
        ("2026-11-17 138 - 0013 - 8000", "2026-11-17 ×××"),
        ("幺三八·零零幺三·8000", "×××"),
        ("（0551）654 32 10一直没人接", "×××一直没人接"),
        ("村委（0551.6543.2101）", "村委（×××）"),
        ("0551-6543210 3号楼", "××× 3号楼"),
        ("有事打电话6543210或6543211", "有事打电话×××或×××"),
        ("65432101是我的手机，补贴1200000没发", "×××是我的手机，补贴1200000没发"),
        ("电话找张三6543210一直不通", "电话找张三×××一直不通"),
        ("电话6543 2101", "电话×××"),
    ],
)
def test_a_number_is_masked_however_it_is_grouped_or_spelt(text, printed):
    assert without_numbers(text) == printed


@pytest.mark.parametrize(
    "text",
    [
        "联系县水利局铺管2000-3000米",
        "建立联系群众台账（2026—2027年）",
        "帮忙联系资金2000-3000万元",
        "联系财政拨付1200000",
        "电话回访（2026—2027年）",
        "2027.1.31-2027.12.31完成，2026.03.01-2026.06.30试行",
        "二〇二六年一二三组停水",
        "春耕前组织清淤，村民栾桂芳住3栋502",
    ],
)
def test_figures_years_names_and_addresses_stay(text):
    assert without_numbers(text) == text


def test_a_public_page_also_masks_a_local_number_beside_another_word_for_a_call():
    text = "请拨打6543210，联系铺管2000-3000米"
    assert (without_numbers(text), masked(text)) == (text, "请拨打×××，联系铺管2000-3000米")
