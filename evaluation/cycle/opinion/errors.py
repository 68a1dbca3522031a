"""Refusals of the opinion stage."""

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class NotCollected(Refusal):
    code = "opinion.not_collected"
    what = _("Opinions are not being collected for this deputy now.")
    why = _("The plan does not collect opinions or is not under way, or the deputy is not taking part.")
    now = _("Contact the office to find out who is reporting this year and how opinions are collected.")


class PlanNotCollecting(Refusal):
    code = "opinion.plan_not_collecting"
    what = _("This plan takes no more opinions.")
    why = _("The collection is closed, or the plan is not under way.")
    now = _("The congress office can reopen the collection until the meeting is ready.")


class NotHandled(Refusal):
    code = "opinion.not_handled"
    what = _("Nothing was saved.")
    why = _("This opinion belongs to another plan, or somebody else entered it.")
    now = _("Ask the congress office to split it.")


class NeedsSubject(Refusal):
    code = "opinion.needs_subject"
    what = _("Nothing was saved.")
    why = _("A problem of conduct must be about a deputy.")
    now = _("Enter the name, or choose another kind.")


class CollectionClosed(Refusal):
    code = "opinion.collection_closed"
    what = _("Opinion collection for %(name)s closed on %(day)s.")
    why = _("The meeting uses the opinions collected up to that date. No more can be added.")
    now = _(
        "The congress office can reopen the collection until the meeting is ready, "
        "and later list a problem for rectification."
    )


class CollectionOpen(Refusal):
    code = "opinion.collection_open"
    what = _("Opinion collection for %(name)s is open.")
    why = _("It has not been closed, or someone has already reopened it.")
    now = _("You do not need to do anything. You can still record opinions.")


class CollectionPast(Refusal):
    code = "opinion.collection_past"
    what = _("Opinion collection for %(name)s cannot be reopened.")
    why = _("This deputy's meeting is ready or has been held, using the opinions collected up to then.")
    now = _(
        "If the meeting has not started, return it to preparation. Otherwise, raise the problem at the meeting or add"
        " it to the rectification list."
    )


class ChannelNotInPlan(Refusal):
    code = "opinion.channel_not_in_plan"
    what = _("The plan does not collect opinions through this channel (%(channel)s).")
    why = _("This is not one of the channels set in the plan.")
    now = _("Choose one of the plan's channels, or have the plan amended.")


class EmptyText(Refusal):
    code = "opinion.empty_text"
    what = _("There is no opinion to save because the text is empty.")
    why = _("Only the text of an opinion is recorded, not a name, so it cannot be empty.")
    now = _("Enter the opinion in one or more sentences.")


class TooLong(Refusal):
    code = "opinion.too_long"
    what = _("The opinion has %(length)s characters. The limit is %(limit)s.")
    why = _("An opinion should be a few sentences. Send longer documents to the office.")
    now = _("Shorten it, or split it into several opinions.")


class RowErrors(Refusal):
    code = "opinion.row_errors"
    status = 422
    what = _("Nothing was imported. Rows with errors: %(count)s.")
    why = _("A spreadsheet is imported in full or not at all.")
    now = _("Correct the rows below and upload the spreadsheet again.")

    def __init__(self, errors: list[tuple[int, str, str]]) -> None:
        self.errors = errors  # (row number, column, reason) of every error
        super().__init__(count=len({row for row, _column, _reason in errors}))


class YearOver(Refusal):
    code = "opinion.year_over"
    what = _("Your answer could not be saved.")
    why = _("The year in which you raised this is closed and cannot be changed.")
    now = _("If it is still not resolved, contact the congress office or raise it again this year.")


class UnknownCode(Refusal):
    code = "opinion.unknown_code"
    status = 404
    what = _("No opinion matches this code.")
    why = _("The look-up code is incorrect or has expired.")
    now = _("Enter the code exactly as shown when you submitted your opinion. No one else can look it up.")


class BodyMissing(Refusal):
    code = "opinion.body_missing"
    status = 422
    what = _("The opinion was not referred.")
    why = _("The voter is told which body has it, and none was entered.")
    now = _("Enter the name of the body, such as the discipline inspection commission.")


class TitleMissing(Refusal):
    code = "opinion.title_missing"
    status = 422
    what = _("Nothing was saved.")
    why = _("A group has no title, and its title is what the deputy reads.")
    now = _("Enter one sentence that says what its opinions have in common.")


class ReasonMissing(Refusal):
    code = "opinion.reason_missing"
    status = 422
    what = _("Nothing was saved.")
    why = _("The voter is told why an opinion was set aside, and no reason was entered.")
    now = _("Enter the reason, then select the button again.")


class CarriesItem(Refusal):
    code = "opinion.carries_item"
    what = _("Nothing was saved.")
    why = _("The rectification of its group is linked to a ticked opinion, and would move with it.")
    now = _("Move the whole group, or take the opinion out of its group and check the rectification list.")


class BuiltOn(Refusal):
    code = "opinion.built_on"
    what = _("This opinion cannot be corrected.")
    why = _("A rectification item, a decision or a public matter is based on it.")
    now = _("Take that back first, on the deputy's rectification list or on the sheet of public matters.")


class NotStanding(Refusal):
    code = "opinion.not_standing"
    what = _("This opinion cannot be corrected.")
    why = _("It was set aside or referred.")
    now = _("Take that back on the sheet of opinions first.")
