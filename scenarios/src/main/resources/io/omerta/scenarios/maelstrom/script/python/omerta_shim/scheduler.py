"""Virtual time, and the one place where a node waits.

Each thread of the node is a real thread, but all except one are held at their gates. The running thread opens the next
gate as its last act, so the system's scheduler decides nothing.
"""

import math
from _thread import allocate_lock
from collections import deque
from collections.abc import Callable
from random import Random

from . import wire

MICROSECOND = 1_000
MILLISECOND = 1_000_000

# How far the time that a node is charged may put its clock ahead of the simulator's.
LEAD_NS = MILLISECOND

# Calls in a row that still count as computing. After them it is a busy loop, and each call costs more than the last.
PLAIN_CALLS = 100_000

# After QUIET_STEPS steps without input or output, a node is woken only every BATCH_NS, or by input. It then runs the
# timers in between, each at its own time. So a loop that sleeps for 1 ms costs a tenth of the steps.
QUIET_STEPS = 8
BATCH_NS = 10 * MILLISECOND


def never() -> bool:
    return False


def always() -> bool:
    return True


class Task:
    """A thread of the node."""

    def __init__(self, number: int) -> None:
        self.number = number
        self.gate = allocate_lock()
        self.gate.acquire()
        self.is_ready: Callable[[], object] = always
        self.deadline_ns: float = math.inf
        self.is_parked = False
        self.polls = 0
        self.calls = 0


class Scheduler:
    def __init__(self) -> None:
        self.now_ns = 0
        self.unix_offset_ns = 0
        self.input = bytearray()
        self.current = Task(1)
        self.tasks = [self.current]
        self._step_ns = 1 << 62  # the parent of the nodes takes locks too, and must never wait
        self._arrivals: deque[tuple[int, bytes]] = deque()
        self._quiet_steps = 0
        self._order = Random(0)

    def start(self, seed: int) -> None:
        """Waits for the first step."""
        self.now_ns = self._step_ns = 0
        self.note_progress()
        self._order.seed(f"threads {seed}")
        self._exchange(math.inf)

    def wait(self, is_ready: Callable[[], object], timeout_s: float | None = None) -> bool:
        """Lets other threads run and time pass until the condition holds, or else returns False at the timeout."""
        task = self.current
        if timeout_s is not None and timeout_s <= 0:
            # A loop that only polls must not stop the clock. Each further poll in a row costs more.
            task.polls += 1
            self.now_ns += min(task.polls * MICROSECOND, MILLISECOND)
            task.deadline_ns = self.now_ns
        else:
            self.note_progress()
            is_endless = timeout_s is None or timeout_s > 1e9
            task.deadline_ns = math.inf if is_endless else self.now_ns + math.ceil((timeout_s or 0) * 1e9)
        self._park(is_ready)
        return bool(is_ready())

    def note_progress(self) -> None:
        self.current.polls = self.current.calls = 0

    def note_input(self) -> None:
        """The thread that polls may be the one that has to handle it."""
        self.note_progress()
        for task in self.tasks:
            task.polls = 0

    def charge(self) -> int:
        """Takes the time of one call, and returns the clock. No two readings are equal, and a busy loop ends."""
        task = self.current
        task.calls += 1
        self.now_ns += min(MICROSECOND + max(0, task.calls - PLAIN_CALLS), MILLISECOND)
        if self.now_ns > self._step_ns + LEAD_NS:
            self.give_way()
        return self.now_ns

    def give_way(self) -> None:
        """Lets the seed choose which thread goes on, unless this is a finalizer in the midst of such a choice."""
        if not self.current.is_parked:
            self._park(always)

    def add(self, task: Task) -> None:
        """A new thread runs first, as it nearly always does in CPython."""
        self.tasks.append(task)
        self._park(always, task)

    def leave(self) -> None:
        """The last act of a thread."""
        self.current.is_parked = True
        self.tasks.remove(self.current)
        self.current = self._next()
        self.current.gate.release()

    def _park(self, is_ready: Callable[[], object], successor: Task | None = None) -> None:
        task = self.current
        task.is_parked, task.is_ready = True, is_ready
        successor = successor or self._next()
        if successor is not task:
            self.current = successor
            successor.gate.release()
            task.gate.acquire()
        task.is_parked = False

    def _next(self) -> Task:
        arrivals = self._arrivals
        while True:
            now = self.now_ns
            if now > self._step_ns + LEAD_NS:
                self._exchange(now)
                continue
            while arrivals and arrivals[0][0] <= now:
                self.input += arrivals.popleft()[1]
            runnable = [task for task in self.tasks if task.deadline_ns <= now or task.is_ready()]
            if runnable:
                return runnable[0] if len(runnable) == 1 else runnable[int(self._order.random() * len(runnable))]
            due = arrivals[0][0] if arrivals else math.inf
            for task in self.tasks:
                if task.deadline_ns < due:
                    due = task.deadline_ns
            if due <= self._step_ns:
                self.now_ns = int(due)
            else:
                self._exchange(due)

    def _exchange(self, due_ns: float) -> None:
        self._quiet_steps = 0 if wire.has_output() else self._quiet_steps + 1
        batch_ns = BATCH_NS if self._quiet_steps > QUIET_STEPS else 0
        wake_ns = None if due_ns == math.inf else max(int(due_ns), self._step_ns + batch_ns)
        self._step_ns, unix_ns, lines = wire.exchange(wake_ns)
        self.unix_offset_ns = unix_ns - self._step_ns
        self.now_ns = max(self.now_ns, self._step_ns - batch_ns)
        if lines:
            self._arrivals.append((self._step_ns, lines))
            self._quiet_steps = 0


scheduler = Scheduler()
