"""Runs all tests of this folder, and writes the numbers of passed and failed ones to the file that is named."""

import json
import os
import sys
import unittest
from pathlib import Path


class TimedResult(unittest.TextTestResult):
    """Appends the CPU time since the previous test to the report of `scripts/test/file-cpu-times.mjs`."""

    charged_seconds = 0.0

    def stopTest(self, test: unittest.TestCase) -> None:
        super().stopTest(test)
        report = os.environ.get("SYNCLINE_CPU_TIMES")
        if report is None:
            return
        times = os.times()
        total = times.user + times.system + times.children_user + times.children_system
        with Path(report).open("a") as lines:
            lines.write(f"{total - self.charged_seconds:.2f}\tpython/tests/{type(test).__module__}.py\n")
        self.charged_seconds = total


tests = unittest.defaultTestLoader.discover(str(Path(__file__).parent))
result = unittest.TextTestRunner(verbosity=2, resultclass=TimedResult).run(tests)
failed = len(result.failures) + len(result.errors)
Path(sys.argv[1]).write_text(json.dumps({"passed": result.testsRun - failed, "failed": failed}))
sys.exit(failed > 0)
