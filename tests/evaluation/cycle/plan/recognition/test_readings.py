"""Single sentences in other words: what is certain, what is asked, and what must not be read into them."""

import pytest
from lxml import html

from evaluation.cycle.plan.recognition import clean, recognise
from evaluation.cycle.plan.recognition.approval import passed_by
from evaluation.cycle.plan.recognition.clauses import has_quantity
from evaluation.cycle.plan.schemes.from_text import scheme_in
from voting.count.rules import GradingRule, grade

ASKED, SILENT = "asked", "silent"
SCALE = "测评分称职、基本称职、不称职三个等次。"
COUNTY = "述职由县人大常委会组织。"
TOWN = "述职由镇人大主席团组织。"


def covers(years=0, share="", *, once=False):
    return {"coverage": {"every_years": years, "once_a_term": once, "share_a_year": share}}


AT_LEAST = (
    "不少于1500字",
    "不少1500字",
    "不得少于1500字",
    "不低于一千五百字",
    "至少1500字",
    "应在1500字以上",
    "最少要写1500字",
    "字数不少于1500",
    "不能少于1.5千字",
    "须达到1500字",
    "篇幅1500字及以上",
    "至少一千五字",
)
AT_MOST = (
    "不超过1500字",
    "不得多于1500字",
    "控制在1500字以内",
    "最多1500字",
    "限1500字",
    "字数不超过1500",
    "1500字以下",
)
READINGS = [
    *((f"述职报告{words}。", {"word_minimum": 1500, "word_limit": SILENT}) for words in AT_LEAST),
    *((f"述职报告{words}。", {"word_limit": 1500, "word_minimum": SILENT}) for words in AT_MOST),
    ("述职报告为1500至3千字。", {"word_minimum": 1500, "word_limit": 3000}),
    ("述职报告不少于800字、不超过2000字，整改方案不少于500字。", {"word_minimum": 800, "word_limit": 2000}),
    ("代表撰写2000字的述职报告。", {"word_limit": ASKED}),
    ("每人述职不得少于5分钟。", {"minutes_limit": SILENT}),
    ("测评结果予以公布，并书面反馈代表本人。", {"announce": ASKED, "published_later": True}),
    ("测评结果向选民公开。评议意见和测评结果反馈本人。", {"announce": ASKED, "published_later": True}),
    ("测评结果会后向代表本人反馈，并在联络站公示。", {"announce": "private", "published_later": True}),
    ("测评结果不当场宣布，三日内张榜公布。", {"announce": "private", "published_later": True}),
    ("测评结果当场宣布，不对外公布。", {"announce": "on_the_spot", "published_later": SILENT}),
    ("不满意票数也要当场公布。", {"announce": "on_the_spot"}),
    ("实行现场测评、现场亮分。", {"announce": "on_the_spot"}),
    ("现场对述职代表进行满意度测评并公布结果。", {"announce": "on_the_spot", "published_later": SILENT}),
    ("常委会依据《监督法》对报告进行审议，决定是否通过。", {"legal_basis": SILENT}),
    ("述职报告要超过2000字。", {"word_minimum": 2000, "word_limit": SILENT}),
    ("到会人数不得少于应到人数的三分之二，方可开会。", {"quorum": {"op": ">=", "share": "2/3", "base": "due"}}),
    ("计票后由主持人宣布测评结果。", {"announce": "on_the_spot"}),
    ("主持人当场宣读测评办法。测评结果个别反馈。", {"announce": "private", "published_later": SILENT}),
    ("代表应当按照述职内容的要求撰写报告。", {"legal_basis": SILENT}),
    ("各小组根据代表的分布情况，决定述职顺序。", {"legal_basis": SILENT}),
    ("对不履职的代表，依照代表法的规定处理。", {"legal_basis": SILENT}),
    ("根据《代表法》规定，选民有权罢免代表。", {"legal_basis": SILENT}),
    ("为加强监督，根据代表法，结合本镇实际，制定本办法。", {"legal_basis": "代表法，结合本镇实际"}),
    ("每位代表每年至少向选民述职一次。", covers(1)),
    ("代表应当每年向原选区选民报告一次履职情况。", covers(1)),
    ("代表每两年述职一次，并接受测评。", covers(2)),
    ("主席团每年组织一次述职活动。", {"coverage": SILENT}),
    ("每年述职的人数不少于代表总数的20%。", {"coverage": covers(share="1/5")["coverage"] | {"at_least": True}}),
    (
        "县、乡两级人大代表向选民述职。每年述职的县人大代表不少于20%。",
        {"coverage": covers(share="1/5")["coverage"] | {"at_least": True, "share_level": "county"}},
    ),
    (
        "县、乡两级人大代表向选民述职。县人大代表届内至少述职一次。",
        {"coverage": covers(once=True)["coverage"] | {"due_level": "county"}},
    ),
    ("县、乡两级人大代表向选民述职。每年安排20%的县、乡人大代表述职。", covers(share="1/5")),
    ("县、乡两级人大代表向选民述职。每年安排全县人大代表的20%述职。", covers(share="1/5")),
    ("县、乡人大代表向选民述职。每年安排20%的县人大代表述职。", {"reporting_level": ["county", "town"]}),
    (
        "县、乡两级人大代表向选民述职。每年述职的县人大代表不少于县人大代表总数的20%。",
        {"coverage": covers(share="1/5")["coverage"] | {"at_least": True, "share_level": "county"}},
    ),
    ("每年安排25%的代表口头述职，其余代表书面述职。", {"oral_share": "1/4", "coverage": SILENT}),
    ("七成代表书面述职，书面述职的不参加测评。", {"oral_share": "3/10", "written_on_ballot": False}),
    ("书面述职的代表一并接受测评。", {"written_on_ballot": True}),
    ("参加会议的选民代表不少于30人。", {"voters_minimum": 30, "voters_about": SILENT}),
    ("每场应有40名以上选民参加。", {"voters_minimum": 40, "voters_about": SILENT}),
    ("每位代表走访选民不少于10人。", {"voters_minimum": SILENT}),
    ("到会选民应当有本选区选民总数的3%以上。", {"voters_share": "3/100", "quorum": SILENT}),
    ("选民只对本选区的代表进行测评。", {"own_constituency_only": True}),
    (COUNTY + "测评结果报市人大常委会。", {"report_to": "higher", "report_to_name": "市人大常委会"}),
    (COUNTY + "测评情况向临江市人大常委会报告。", {"report_to": "higher", "report_to_name": "临江市人大常委会"}),
    (TOWN + "工作总结报县人大常委会代表工委。", {"report_to": "higher", "report_to_name": "县人大常委会代表工委"}),
    (TOWN + "述职情况报县人大代表工委。", {"report_to": "higher", "report_to_name": "县人大代表工委"}),
    (COUNTY + "测评结果报县人大常委会代表工委。", {"report_to": SILENT}),
    (TOWN + "述职材料存入履职档案，工作总结报县人大常委会代表工委。", {"reviewed_by": SILENT}),
    (COUNTY + "测评结果报县人大常委会。", {"report_to": "committee", "report_to_name": SILENT}),
    ("测评结果报市人大常委会。", {"report_to": ASKED}),
    (COUNTY + "测评结果报县人大常委会或镇人大主席团。", {"report_to": ASKED}),
    ("测评结果报代表所在的人大常委会备案。", {"report_to": "own_congress"}),
    (SCALE + "评为不称职的，由主任约谈，次年重新述职。", {"after_poor": ["talk", "report_again"]}),
    (SCALE + "对基本称职及以下的代表进行谈话提醒。", {"after_poor": ["talk"], "poor_grades": "two_lowest"}),
    (SCALE + "不称职的，三个月内再次述职。", {"after_poor": ASKED}),
    (SCALE + "优秀和称职票合计低于70%的，次年再次述职。", {"poor_votes": ASKED, "poor_grades": ASKED}),
    (SCALE + "称职票低于70%的，次年再次述职。", {"poor_votes": ASKED, "poor_grades": "two_lowest"}),
    (
        SCALE + "称职和基本称职票未超过到会选民代表半数的，予以约谈。",
        {"poor_votes": {"op": "<=", "share": "1/2", "base": "present"}, "poor_grades": "lowest"},
    ),
    (SCALE + "称职票不足有效票60%的约谈。", {"poor_votes": {"op": "<", "share": "3/5", "base": "valid"}}),
    (SCALE + "称职率低于收回票数60%的约谈。", {"poor_grades": ASKED}),
    (SCALE + "不称职票不足收回票数10%的谈话鼓励。", {"poor_votes": ASKED}),
    (SCALE + "称职票不足有效票60%或弃权票超过30%的约谈。", {"poor_votes": ASKED}),
    ("主席团在会后7日内将评议意见书面反馈代表本人。", {"feedback_days": 7}),
    ("会后一周内，整理评议意见，向代表反馈，3个月内完成整改。", {"feedback_days": ASKED}),
    ("会后3日内整理意见，会后10日内反馈。", {"feedback_days": 10}),
    ("会后3日内整理意见，7月5日前反馈。", {"feedback_days": SILENT}),
    ("会后5个工作日内反馈。", {"feedback_days": SILENT}),
    ("代表自收到反馈意见之日起三个月内完成整改。", {"rectify_within": "反馈后三个月内"}),
    ("会后7日内反馈，反馈后60日内整改到位。", {"rectify_within": "反馈后60日内", "feedback_days": 7}),
    ("会后15日内提出整改措施，半年内完成整改。", {"rectify_within": "会后六个月内"}),
    ("会后7日内反馈，3个月内完成整改。", {"rectify_within": ASKED}),
    ("会后15日内提出整改措施，措施批准后2个月内完成整改。", {"rectify_within": SILENT}),
    ("会后15日内完成整改方案。", {"rectify_within": SILENT}),
    ("整改工作应在收到反馈意见书后2个月内完成。", {"rectify_within": "反馈后2个月内"}),
    ("整改方案应在会后15日内完成。", {"rectify_within": SILENT}),
    ("自评议会召开之日起90日内整改落实到位。", {"rectify_within": "会后90日内"}),
    ("对不称职的代表，会后1个月内完成整改。", {"rectify_within": ASKED}),
    ("反馈后3个月内完成整改，最迟不超过11月30日。", {"rectify_within": ASKED}),
    ("会后半个月内反馈。", {"feedback_days": 15}),
    ("动员会后5日内告知代表述职时间。", {"feedback_days": SILENT}),
    ("推进会后2个月内完成整改。", {"rectify_within": SILENT}),
    ("主任会议后10日内反馈代表。", {"feedback_days": SILENT}),
    ("交办大会结束后15日内提出整改措施。", {"measures_from_meeting": SILENT}),
    ("述职评议大会结束后10日内反馈代表。", {"feedback_days": 10}),
    ("代表对测评结果有异议的可在3日内提出。", {"objection_days": 3}),
    ("对测评结果有异议的可在收到反馈之日起七日内向镇人大主席团书面提出。", {"objection_days": 7}),
    ("代表如有异议应在10日内书面提出。", {"objection_days": 10, "objections": True}),
    ("对评测结果有不同意见的，可以在接到反馈后七天内书面提出。", {"objection_days": 7, "objections": True}),
    ("述职报告交组长。结果由主席团书面反馈。", {"reviewed_by": ASKED, "leader_collects": True}),
    ("述职报告交代表小组组长。会后由镇人大主席团办公室将测评结果和意见告知代表本人。", {"reviewed_by": ASKED}),
    ("述职报告交组长。结果由主席团委托组长反馈。", {"reviewed_by": "group_leader", "leader_collects": SILENT}),
    ("述职报告交代表小组组长。代表在20日内制定整改措施，报镇人大主席团。", {"office_takes_plans": True}),
    ("述职报告交代表小组组长。整改方案交组长后报镇人大主席团备案。", {"office_takes_plans": SILENT}),
    ("对测评结果有异议可在七日内向主席团提出。", {"objection_days": 7}),
    ("对测评结果无异议的在15日内提出整改措施。", {"objection_days": SILENT}),
    ("对测评结果无异议的，在15日内提出整改措施。", {"objection_days": SILENT}),
    ("反馈后一年内完成整改。", {"rectify_within": "反馈后十二个月内"}),
    ("座谈会后5日内向代表反馈意见。", {"feedback_days": SILENT}),
    ("会后5日内告知代表回访时间。", {"feedback_days": SILENT}),
    ("部署会议结束后15日内提出整改措施。", {"measures_from_meeting": SILENT}),
    ("会后10日内报县人大常委会，并适时向代表反馈。", {"feedback_days": ASKED}),
    ("会后10日内整理意见，经主席团审定后反馈代表。", {"feedback_days": ASKED}),
    ("会后15日内，代表针对反馈意见提出整改措施。", {"feedback_days": SILENT}),
    ("会后60日内将整改情况反馈选民。", {"feedback_days": SILENT}),
    (SCALE + "连续两年不称职的予以约谈。", {"after_poor": SILENT}),
    (SCALE + "不称职票超过收回票数1/3的约谈。", {"poor_votes": {"op": ">", "share": "1/3", "base": "returned"}}),
    (
        "测评分为称职、基本称职、不称职三个等次，不称职票超过收回票数1/3的，由主席团约谈。",
        {
            "grading": SILENT,
            "poor_votes": {"op": ">", "share": "1/3", "base": "returned"},
            "warnings": [
                {"counts": ["不称职"], "op": ">", "share": "1/3", "base": "returned", "words": "由主席团约谈"}
            ],
        },
    ),
]


@pytest.mark.parametrize(("text", "expected"), READINGS)
def test_a_sentence_is_read_as_it_is_meant(text, expected):
    rules = recognise(clean(text), 2026).rules
    read = {key: fact.value if fact.is_certain else ASKED for key, fact in rules.items()}
    assert {key: read.get(key, SILENT) for key in expected} == expected


@pytest.mark.parametrize(
    "text",
    [
        "第二条\n代表述职，应有以下几方面的内容：\n1、学习；\n2、开会；\n3、走访；\n4、不足\n第三条\n代表应当按时交稿。",
        "一、述职内容\n1.学习；\n2.开会；\n3.走访；4.不足。\n二、要求",
        "一、述职内容\n1.学习；\n2.开会；\n3.走访；\n4）不足。\n二、要求",
        "一、述职内容\n（一）学习；\n（二）开会；\n（三）走访；\n不足。\n二、要求",
        "一、述职内容\n一是学习。\n二是开会。\n三是走访。\n四是不足。\n二、要求",
        "一、述职内容\n学习；\n开会；\n走访；\n不足。\n代表应当如实报告。\n二、要求",
        "述职内容包括：学习；开会；走访；不足。",
    ],
)
def test_no_content_item_is_missed(text):
    assert recognise(clean(text), 2026).items.value == ["学习", "开会", "走访", "不足"]


def test_the_check_shows_a_clause_beside_a_rule_and_folds_the_others(people, signed_in):
    more = "述职报告不少于800字，一式20份。述职会通过网络直播。"
    text = f"代表述职方案\n一、工作要求\n测评结果当场宣布。{SCALE}{more}"
    root = html.fromstring(
        signed_in(people.insider).post("/plans/read/", {"text": text, "year": 2026}, follow=True).text
    )
    assert root.xpath("//*[@id='unused']//li[not(ancestor::details)]/span/text()") == ["一式20份"]
    assert root.xpath("//details[@id='other-unused']//li/span/text()") == ["述职会通过网络直播"]


def test_times_that_no_row_took_are_shown():
    left = ["4月5日前公布名单。", "会后一周内张榜公布。"]
    left += ["8月份张榜公布。", "第四季度组织回头看。", "年底前通报表扬。", "9月15号发放补贴。"]
    text = (
        "代表述职方案\n一、时间安排\n（一）撰写报告阶段（3月21日至4月20日）。\n代表于4月10日前提交述职报告。\n"
        f"二、工作要求\n6月18日召开述职评议会。{SCALE}国庆节前归档。述职会通过网络直播。{''.join(left)}\n2026年2月20日"
    )
    shown = [f"{unused.text}。" for unused in recognise(clean(text), 2026).unused if unused.may_hold_rule]
    assert shown == ["国庆节前归档。", *left]


@pytest.mark.parametrize(
    ("sentence", "is_listed"),
    [
        ("代表应在15日内提出整改措施。", False),
        ("代表应在15日内提出整改措施，1个月内向选民说明情况。", True),
        ("测评结果当场宣布，12月25日前报县委组织部门。", True),
        ("12月25日前将工作总结报县人大常委会代表工委。", False),
        ("会后10日内反馈，反馈后两个月内完成整改。", False),
        ("会后15日内提出整改措施，3个月内完成整改。", False),
        ("代表应在15日内提出整改措施，整改期限一般不超过三个月。", True),
        ("会后7日内反馈，半年内向选民说明情况。", True),
        ("会后7日内反馈，半年内完成整改。", False),
        ("不称职的，予以约谈，并在六个月内再次述职。", True),
        ("反馈后两个月内完成整改，半个月内向选民说明情况。", True),
        ("会后15日内反馈并提出整改措施，1个月内向选民说明情况。", True),
        ("会后15日内反馈并提出整改措施。", False),
        ("代表于11月25日前将整改方案报镇人大主席团，12月30日前完成整改。", False),
        ("代表制定整改方案，12月30日前完成整改。", False),
        ("会后15日内反馈并提出整改措施，3个月内完成整改。", False),
    ],
)
def test_a_time_limit_is_read_or_listed(sentence, is_listed):
    found = recognise(clean(f"代表述职方案\n一、工作要求\n10月20日召开述职评议会。{TOWN}{sentence}"), 2026)
    assert any(each.sentence.text == sentence and has_quantity(each.text) for each in found.unused) == is_listed
    if "工作总结" in sentence:
        assert f"{found.schedule['reporting'].last}" == "2026-12-25"


@pytest.mark.parametrize(
    ("sentence", "last"),
    [
        ("代表应在会后15日内提出整改措施，3个月内报告整改情况。", "2027-01-25?"),
        ("会后10日内制定整改方案，并在60日内完成整改。", "2026-12-24?"),
        ("会后30日内完成整改。", "2026-11-24"),
        ("会后15个工作日内完成整改。", "2026-11-13?"),
        ("代表应在收到反馈后15日内提出整改措施，3个月内完成整改并向选民通报。", "2027-01-25?"),
        ("会后7日内反馈。代表应在反馈后30日内完成整改。", "2026-12-01?"),
        ("会后7日内反馈，反馈后30日内完成整改。", "2026-12-01?"),
        ("会后一个月内反馈评议意见，代表在收到反馈后一个月内完成整改。", "2026-12-25?"),
        ("11月5日前反馈，反馈后30日内完成整改。", "2026-12-05?"),
        ("11月10日至12月20日，代表在收到反馈后15日内提出整改措施并抓好整改。", "2026-12-20"),
        ("会后一周内反馈评议意见，半年内完成整改。", "2027-04-25?"),
        ("会后99999999个工作日内完成整改。", None),
        ("代表自收到反馈意见之日起三个月内完成整改。", "2027-01-25?"),
        ("代表应在收到反馈意见后15日内提出整改措施。", None),
        ("代表应在会后15日内提出整改措施。", None),
        ("代表于11月10日前报送整改方案。", "2026-11-10?"),
        ("代表于11月10日前报送整改方案，春节前完成整改。", "2026-11-10?"),
        ("代表于11月10日前提交整改方案并在入冬前完成整改。", "2026-11-10?"),
        ("代表于11月10日前报送整改方案，12月20日前完成整改。", "2026-12-20"),
    ],
)
def test_the_day_for_planning_measures_is_not_the_end_of_rectification(sentence, last):
    found = recognise(clean(f"代表述职方案\n一、时间安排\n10月20日至10月25日召开述职评议会。\n{sentence}"), 2026)
    stage = found.schedule.get("rectification")
    assert (stage and f"{stage.last}{'' if stage.sure else '?'}") == last  # "?": the office is asked


@pytest.mark.parametrize("title", ["代表述职方案", "2024年代表述职方案", "2026年代表述职方案"])
@pytest.mark.parametrize(
    ("words", "stage", "last"),
    [
        ("9月30日召开述职评议会。会后3个工作日内反馈。", "feedback", "2026-10-10"),  # a Saturday that is worked
        ("10月9日召开述职评议会。会前3个工作日提交述职报告。", "drafting", "2026-09-29"),
        ("6月10日召开述职评议会。会后三个月内完成整改。", "rectification", "2026-09-10"),
        ("3月31日召开述职评议会。会前一个月提交述职报告。", "drafting", "2026-02-28"),
    ],
)
def test_a_limit_is_counted_by_the_calendar_of_the_plans_year(title, words, stage, last):
    scheme = scheme_in(clean(f"{title}\n一、时间安排\n{words}"), "town", year=2026)
    assert f"{scheme.schedule[stage].in_year(2026)[1]}" == last


@pytest.mark.parametrize(
    ("words", "ends"),
    [
        ("会后10日内将情况报县人大常委会，30日内完成资料归档。", {"reporting": "06-28", "archive": "07-18"}),
        ("会后10日内，将情况报县人大常委会，会后30日内归档。", {"reporting": "06-28", "archive": "07-18"}),
        ("会后10日内将情况报县人大常委会，3个月内完成整改。", {"reporting": "06-28", "rectification": "09-18"}),
        ("有关材料于国庆节前归档，11月30日前报县人大常委会。", {"reporting": "11-30"}),
        ("会后及时整理归档，年底前报县人大常委会。", {"reporting": "12-31"}),
        ("春节后动员部署，3月20日前代表提交述职报告。", {"drafting": "03-20"}),
        ("3月10日前完成动员部署，清明节前后走访选民、征求意见。", {"deployment": "03-10"}),
        ("7月25日前向代表反馈评议意见，代表在国庆节前完成整改。", {"feedback": "07-25"}),
        ("7月25日前反馈评议意见，麦收期间完成整改。", {"feedback": "07-25"}),
        ("5月15日前完成动员部署，撰写闭会期间履职情况的述职报告。", {"deployment": "05-15", "drafting": "05-15"}),
        ("会后10日内报县人大常委会并于30日内归档。", {"reporting": "06-28", "archive": "07-18"}),
        ("会后10日内报县人大常委会且于30日内归档。", {"reporting": "06-28", "archive": "07-18"}),
        ("会后10日内报县人大常委会并且在30日内归档。", {"reporting": "06-28", "archive": "07-18"}),
        ("7月25日前反馈评议意见，秋收时完成整改。", {"feedback": "07-25"}),
        ("3月10日前动员部署，农闲时节走访选民。", {"deployment": "03-10"}),
        ("3月10日前动员部署，届时走访选民。", {"deployment": "03-10", "opinions": "03-10"}),
        ("7月20日前根据评议意见制定整改措施，交代表本人签字。", {"rectification": "07-20"}),
        ("会后7日内向代表反馈并在20日内报县人大常委会。", {"feedback": "06-25", "reporting": "07-08"}),
        ("代表撰写述职报告，并于5月18日前与电子版一同报送区人大常委会人事委。", {"drafting": "05-18"}),
        ("12月20日前将述职工作情况报县人大常委会代表工委。", {"reporting": "12-20"}),
        ("5月20日前将履职工作情况报告交代表工委。", {}),
        ("11月底前，镇人大主席团向县人大常委会书面报告活动开展情况。", {"reporting": "11-30"}),
        ("代表应在10月20日前拿出整改方案。整改工作于12月10日前结束。", {"rectification": "12-10"}),
        ("第一阶段：准备（5月6日-5月31日）。", {"deployment": "05-31"}),
        ("（一）前期准备（5月）。", {"deployment": "05-31"}),
        ("根据县人大常委会3月5日印发的通知安排。准备工作（4月底前）。", {"deployment": "04-30"}),
        ("代表要在5月31日前写好述职报告，交所在代表小组组长。", {"drafting": "05-31"}),
        ("5月31日前完成述职报告。述职报告应于会议召开7日前送镇人大办公室。", {"drafting": "05-31"}),
        ("6月15日前完成述职报告。述职报告应于会议召开7日前送镇人大办公室。", {"drafting": "06-11"}),
        ("11月底前，将述职评议情况书面报告县人大常委会代表工委。", {"reporting": "11-30"}),
        ("7月15日前将测评结果和工作小结报县人大常委会代表工委备案。", {"reporting": "07-15"}),
        ("9月30日前，将活动开展情况报送县人大常委会办公室。", {"reporting": "09-30"}),
        ("开春后进行动员部署并于4月15日前完成征求选民意见。", {"opinions": "04-15"}),
        ("11月30日前完成整改并在元旦前归档。", {"rectification": "11-30"}),
        ("动员部署安排在镇人代会闭幕后，征求选民意见于5月10日前完成。", {"opinions": "05-10"}),
        ("4月10日前完成征求选民意见，麦收后召开述职评议会。", {"opinions": "04-10"}),
        ("代表撰写述职报告后，于5月15日前办妥。", {"drafting": "05-15"}),
        ("会议结束后向代表反馈意见并于10月31日前制定整改方案。", {"rectification": "10-31"}),
        ("有关材料整理归档，年底前办完。", {"archive": "12-31"}),
        ("会后30日内完成整改，整改结束后10日内归档。", {"rectification": "07-18"}),
        (
            "代表在反馈后1个月内报送整改方案，3个月内向镇人大主席团报告整改情况。会后20日内将情况报县人大常委会。",
            {"rectification": "09-18", "reporting": "07-08"},
        ),
        ("代表在会后3个月内向镇人大主席团报告整改情况。", {"rectification": "09-18"}),
        ("评议结束后7日内反馈。代表在收到反馈意见后2个月内完成整改。", {"feedback": "06-25", "rectification": "08-25"}),
        ("会后7日内反馈。代表自收到评议意见之日起三个月内完成整改。", {"feedback": "06-25", "rectification": "09-25"}),
    ],
)
def test_a_stage_takes_the_limit_of_its_own_clause(words, ends):
    found = recognise(clean(f"代表述职方案\n一、时间安排\n6月18日召开述职评议会。{words}"), 2026)
    assert {stage: f"{days.last:%m-%d}" for stage, days in found.schedule.items()} == {"meeting": "06-18", **ends}


@pytest.mark.parametrize(
    ("words", "last"),
    [
        ("代表于9月10日前将整改方案报镇人大主席团，并认真抓好落实。", "09-10?"),
        ("10月15日前，代表将整改方案报镇人大办公室。", "10-15?"),
        ("整改计划于10月15日前报送镇人大主席团。", "10-15?"),
        ("代表于10月15日前提交整改方案，整改期限为3个月。", "10-15?"),
        ("代表于10月20日前将整改措施报镇人大主席团，12月10日前完成整改。", "12-10"),
        ("5月20日前将述职报告报镇人大主席团。12月10日前完成整改。", "12-10"),
        ("代表于12月10日前向镇人大主席团报告整改情况。", "12-10"),
        ("代表于12月10日前将整改情况书面报镇人大主席团。", "12-10"),
        ("代表在会后15日内将整改方案报镇人大主席团，3个月内完成整改。", "09-18?"),
        ("代表针对评议意见制定整改措施，于8月10日前报镇人大主席团。10月31日前完成整改。", "10-31"),
        ("代表于7月15日前上交整改方案，9月底前完成整改。", "09-30"),
        ("9月10日前列出整改清单。12月10日前完成整改。", "09-10?"),
    ],
)
def test_what_a_deputy_hands_in_ends_neither_rectification_nor_the_report_upward(words, last):
    text = f"代表述职方案\n一、时间安排\n6月18日召开述职评议会。{words}12月25日前将述职情况报县人大常委会。"
    days = recognise(clean(text), 2026).schedule
    read = [f"{days[stage].last:%m-%d}{'?' * (not days[stage].sure)}" for stage in ("rectification", "reporting")]
    assert read == [last, "12-25"]


@pytest.mark.parametrize(
    ("words", "ends"),
    [
        ("7月5日前，主席团将评议意见交代表本人。", {"feedback": "07-05"}),
        ("7月5日前，将测评结果书面送达述职代表。", {"feedback": "07-05"}),
        ("7月5日前，将评议意见交代表工委。", {}),
        ("6月5日前，将选民意见转交代表。", {}),
        ("评议意见经主席团梳理汇总后，于7月8日前书面交代表本人。", {"feedback": "07-08"}),
        ("评议意见由镇人大办整理，在会后一周内转交述职代表。", {"feedback": "06-25"}),
        ("五月份开展选民意见征集。", {"opinions": "05-31"}),
        ("6月10日前印发意见征集表。", {}),
    ],
)
def test_an_optional_stage_is_switched_on_by_the_words_that_date_it(words, ends):
    found = recognise(clean(f"代表述职方案\n一、时间安排\n6月18日召开述职评议会。{words}"), 2026)
    assert found.rules["stages"].value == list(ends)
    assert {stage: f"{days.last:%m-%d}" for stage, days in found.schedule.items()} == {"meeting": "06-18", **ends}


@pytest.mark.parametrize(
    ("words", "goes_up"),
    [
        ("将工作总结和整改措施报县人大常委会", True),
        ("将活动总结、代表整改方案报送区人大常委会", True),
        ("主席团向县人大常委会报告整改情况", True),
        ("镇人大办公室将整改方案报县人大常委会", True),
        ("代表向县人大常委会报告整改情况", False),
        ("主席团督促代表将整改方案报主席团", False),
        ("代表将个人总结和整改措施报主席团", False),
    ],
)
def test_measures_go_upward_when_the_office_sends_them(words, goes_up):
    found = recognise(clean(f"代表述职方案\n一、时间安排\n6月18日召开述职评议会。11月30日前，{words}。"), 2026)
    assert ("reporting" in found.schedule) == goes_up


def test_of_two_limits_in_a_sentence_each_rule_takes_its_own():
    sentence = "会后10日内反馈，反馈后15日内提出整改措施，3个月内完成整改。"
    found = recognise(clean(f"代表述职方案\n一、时间安排\n10月20日召开述职评议会。{sentence}"), 2026)
    assert (found.rules["measures_days"].value, "measures_from_meeting" in found.rules) == (15, False)
    assert found.rules["rectify_within"].value == "反馈后3个月内"


@pytest.mark.parametrize("between", ["\n1.", "。", "："])
@pytest.mark.parametrize(("day", "first"), [("12-05", "12-01"), ("12-20", "12-01"), ("11-28", "11-28")])
def test_a_day_in_a_sentence_beats_the_period_of_its_heading(between, day, first):
    sentence = f"各乡镇于{int(day[:2])}月{int(day[3:])}日前将述职情况统计表报县人大常委会代表工委。"
    text = f"代表述职方案\n一、具体步骤\n（三）整改总结阶段（12月上旬）{between}{sentence}"
    days = recognise(clean(text), 2026).schedule
    assert (f"{days['reporting'].first:%m-%d}", f"{days['reporting'].last:%m-%d}") == (first, day)
    assert f"{days['rectification'].last}" == "2026-12-10"


@pytest.mark.parametrize(
    ("sentence", "bases", "grades"),
    [
        ("称职和基本称职票达到三分之二以上的为通过。", 3, ["称职", "基本称职", "基本称职", "不称职"]),
        (
            "到会投票，基本称职以上票超过有效票三分之二的，视为合格。",
            1,
            ["称职", "基本称职", "不称职", "不称职"],
        ),
        ("称职票超过收回票数半数为通过，未通过的重新述职。", 1, ["称职", "不称职", "不称职", "不称职"]),
    ],
)
def test_a_pass_mark_is_proposed_as_the_line_above_the_worst_grade(sentence, bases, grades):
    found = recognise(clean(SCALE + sentence), 2026)
    fact = found.rules["grading"]
    assert (fact.is_certain, len(fact.findings)) == (False, bases)
    assert not any(has_quantity(unused.text) for unused in found.unused)
    rule = GradingRule.of(fact.findings[0].value)
    assert rule.base != "present"
    counted = ((9, 0, 3), (5, 4, 3), (5, 3, 4), (6, 1, 5))
    votes = (dict(zip(("称职", "基本称职", "不称职"), counts, strict=True)) for counts in counted)
    assert [grade(counts, {rule.base: 12}, rule).grade for counts in votes] == grades


@pytest.mark.parametrize(
    "sentence",
    [
        "不称职票低于三分之一的为通过。",
        "不称职票超过三分之一的为未通过。",
        "监票人名单经半数以上同意为通过。",
        "称职票超过半数且不称职票不超过10%的为通过。",
        "不称职票不超过10%，称职票超过半数的为通过。",
    ],
)
def test_any_other_condition_for_passing_gives_no_grading_rule(sentence):
    fact = recognise(clean(SCALE + sentence), 2026).rules.get("grading")
    assert not (fact and any(finding.value for finding in fact.findings))


@pytest.mark.parametrize(
    ("words", "rectified_by"),
    [
        ("\n（四）反馈整改（11月至12月）\n会后7日内反馈。", "12-31"),
        ("\n（四）反馈整改阶段（11月至12月）。会后7日内反馈，代表认真整改。", "12-31"),
        ("\n（四）反馈整改（11月至12月）：会后7日内反馈，代表制定整改措施。", "12-31"),
        ("11月至12月，反馈整改。会后7日内反馈。", "12-31"),
        ("会后7日内反馈，代表于12月20日前完成整改。", "12-20"),
        ("会后7日内反馈，会后30日内完成整改。", "11-24"),
        ("会后7日内反馈，30日内完成整改。", "11-24"),
    ],
)
def test_feedback_keeps_its_own_limit_beside_the_days_of_rectification(words, rectified_by):
    days = recognise(clean(f"代表述职方案\n一、时间安排\n10月20日至10月25日召开述职评议会。{words}"), 2026).schedule
    assert (f"{days['feedback'].first:%m-%d}", f"{days['feedback'].last:%m-%d}") == ("10-25", "11-01")
    assert f"{days['rectification'].last:%m-%d}" == rectified_by


@pytest.mark.parametrize(
    ("words", "days"),
    [("6月第二周", "06-08 06-14"), ("9月第3周至第4周", "09-15 09-28"), ("6月最后一周", "06-25 06-30")],
)
def test_a_week_of_a_month_is_not_the_whole_month(words, days):
    meeting = recognise(clean(f"代表述职方案\n一、时间安排\n{words}召开述职评议会。"), 2026).schedule["meeting"]
    assert f"{meeting.first:%m-%d} {meeting.last:%m-%d}" == days


def test_a_limit_is_counted_from_the_meeting_of_its_own_sentence():
    days = recognise(clean("代表述职方案\n一、时间安排\n10月25日召开述职评议会，会后7日内反馈。"), 2026).schedule
    assert {stage: f"{span.last:%m-%d}" for stage, span in days.items()} == {"meeting": "10-25", "feedback": "11-01"}


def test_what_is_passed_on_before_the_meeting_is_not_the_feedback_of_results():
    words = (
        "代表述职方案\n一、时间安排\n（一）征求意见（5月6日至5月29日）。通过走访征求选民意见，于会议召开3日前反馈代表本人。\n"
        "（二）述职评议（6月8日至6月18日）。召开述职评议会。\n（三）会后7日内向代表本人反馈测评结果。"
    )
    days = recognise(clean(words), 2026).schedule
    assert [f"{days[stage].last:%m-%d}" for stage in ("opinions", "feedback")] == ["05-29", "06-25"]


@pytest.mark.parametrize(
    ("follows", "offered"),
    [
        ("应当在六个月内重新述职", []),
        ("由主任约谈，半年后再次述职", [["talk"]]),
        ("应当重新述职", [["report_again"]]),
        ("在次年三个月内重新述职", [["report_again"]]),
    ],
)
def test_a_report_within_months_is_not_offered_as_next_years(follows, offered):
    fact = recognise(clean(f"{SCALE}不称职的，{follows}。"), 2026).rules["after_poor"]
    assert [option.value for option in fact.options] == offered


def test_the_day_of_adoption_is_no_stage_and_a_timetable_names_the_report_upward():
    text = clean(
        "青禾镇代表述职方案\n经2026年3月9日镇人大主席团会议研究，制定本方案。\n一、时间安排\n"
        "动员部署\t3月10日至3月20日\t印发方案\n总结归档\t10月底前\t向县人大常委会代表工委报告，材料归档"
    )
    found = recognise(text, 2026)
    ends = {stage: f"{days.last:%m-%d}" for stage, days in found.schedule.items()}
    assert ends == {"deployment": "03-20", "archive": "10-31", "reporting": "10-31"}
    assert found.rules["report_to_name"].value == "县人大常委会代表工委"
    assert f"{passed_by(text).decided_on}" == "2026-03-09"
    assert passed_by("2026年4月1日镇人大主席团会议研究述职名单。") is None
