from tests.evaluation.cycle.meeting.conftest import hall, own_keys
from tests.evaluation.cycle.single.conftest import clerk

__all__ = ["clerk", "hall", "own_keys"]
