"""An interrupt reaches every process of a terminal; only the one that a person started takes it."""

import multiprocessing
import os
import signal

import pytest
from apiglot.processes import Processes, result


@pytest.mark.usefixtures("real_workers")
def test_a_worker_that_is_still_starting_takes_no_interrupt():
    others = set(multiprocessing.active_children())
    with Processes(1, "os") as processes:
        (worker,) = set(multiprocessing.active_children()) - others
        assert worker.pid
        os.kill(worker.pid, signal.SIGINT)

        assert worker.pid == result(processes.submit(os.getpid))
        with pytest.raises(KeyboardInterrupt):
            signal.raise_signal(signal.SIGINT)
