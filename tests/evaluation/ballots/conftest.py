from tests.evaluation.meeting.conftest import hall, own_keys
from tests.evaluation.single.conftest import clerk

__all__ = ["clerk", "hall", "own_keys"]
