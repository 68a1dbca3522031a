"""The private keys of a ballot box, outside the database and its backups.

On one computer they are files (voting.keys.folder), in a city they are in the memory of several machines
(voting.keys.network). Each poll has up to three of them:
  CODE        `box`, the private key of the envelopes, or `locked` where the vote has key cards (voting.key_cards);
              `paper`, the private key of the paper entries; `slips`, the public keys of all slips as they were at
              opening, so that none can be added in the database
  CODE-seed   the seed of the trackers of paper rows (voting.codes.paper_tracker)
  CODE-trial  as CODE, of a trial
Closing destroys CODE, certification the seed.
Each holds the public key of its box: what an opening that was cut off has left somewhere opens no other box.
"""

import base64
import json
from typing import TYPE_CHECKING

from django.conf import settings
from nacl import utils
from nacl.public import PrivateKey

from voting import key_cards
from voting.key_errors import KeyMissing
from voting.keys import folder as key_folder
from voting.keys import network as key_network
from voting.models import Poll
from voting.states import State
from voting.workers import end_with

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence
    from types import ModuleType

Keys = dict[str, str]
SEED = 32  # bytes


def _store() -> ModuleType:
    return key_network if settings.KEY_HOLDERS else key_folder


def _name(code: str, *, trial: bool) -> str:
    return f"{code}-trial" if trial else code


def _seed_name(code: str) -> str:
    return f"{code}-seed"


def names_in_use() -> dict[str, str]:
    """The keys that votes still need, by the database, each with the public key of its box while that takes ballots."""
    polls = Poll.objects.filter(state__in=(State.TRIAL, State.OPEN, State.ENDED, State.CLOSED, State.COUNTED))
    names = {}
    for code, state, public in polls.values_list("code", "state", "public_key"):
        if state in (State.TRIAL, State.OPEN, State.ENDED):
            names[_name(code, trial=state == State.TRIAL)] = public
        if state != State.TRIAL:
            names[_seed_name(code)] = public
    return names


def create(code: str, slips: Iterable[str], *, trial: bool = False, cards: Sequence[str] = ()) -> str:
    """Make the keys of a new box; returns its public key in hex. Raises KeyNotStored.

    The caller has locked the poll: keys of this name are left from an opening that was never committed.
    `cards`: public keys of the key cards.
    """
    end_with(code)
    keys = {"paper": _encode(bytes(PrivateKey.generate())), "slips": " ".join(slips)}
    if cards:
        public, keys["locked"] = key_cards.new_locked_key(cards)
    else:
        box = PrivateKey.generate()
        public, keys["box"] = bytes(box.public_key).hex(), _encode(bytes(box))
    keys["public"] = public
    if not trial:
        _store().store(_seed_name(code), utils.random(SEED) + public.encode())
    _store().store(_name(code, trial=trial), json.dumps(keys).encode())
    return public


def box_key(code: str, *, trial: bool = False, cards: Sequence[str] = ()) -> bytes:
    """`cards`: letters of two key cards, where there are some. Raises KeyMissing, KeysUnreachable, WrongKeyCards."""
    end_with(code)
    keys = _read(code, trial=trial)
    if "locked" in keys:
        return key_cards.unlock(keys["locked"], cards)
    return base64.b64decode(keys["box"])


def slips(code: str, *, trial: bool = False) -> frozenset[str]:
    """The public keys of the slips that may sign an envelope. Raises KeyMissing, KeysUnreachable."""
    return frozenset(_read(code, trial=trial)["slips"].split())


def paper_key(code: str) -> bytes:
    """Raises KeyMissing, KeysUnreachable."""
    return base64.b64decode(_read(code)["paper"])


def seed(code: str) -> bytes:
    """Raises KeyMissing, also after certification, and KeysUnreachable."""
    return bytes(_store().read(_seed_name(code), _public_key(code))[:SEED])


def is_lost(poll: Poll) -> bool:
    """Whether a sealed box has no key on this computer. Key holders are not asked: a live page calls this often."""
    is_sealed = poll.state in (State.OPEN, State.ENDED)
    return is_sealed and not settings.KEY_HOLDERS and not key_folder.path(poll.code).exists()


def destroy_box(code: str) -> None:
    """After closing: the seed is left. May be repeated."""
    _store().destroy(code)


def destroy_all(code: str) -> None:
    """After certification or voiding. May be repeated."""
    for name in (code, _seed_name(code), _name(code, trial=True)):
        _store().destroy(name)


def destroy_trial(code: str) -> None:
    _store().destroy(_name(code, trial=True))


def _public_key(code: str) -> str:
    """Of the box that takes ballots now; "" if none does."""
    return Poll.objects.filter(code=code).values_list("public_key", flat=True).first() or ""


def _read(code: str, *, trial: bool = False) -> Keys:
    """Raises KeyMissing, also for a file that was overwritten when the computer went off."""
    try:
        keys = json.loads(_store().read(_name(code, trial=trial), _public_key(code)))
    except ValueError as error:
        raise KeyMissing from error
    return {str(part): str(value) for part, value in keys.items()}


def _encode(raw: bytes) -> str:
    return base64.b64encode(raw).decode()
