"""Starts AWS's runtime client. The arguments are the layers' directories, in order of priority."""

import os
import site
import sys

task, runtime = os.environ["LAMBDA_TASK_ROOT"], os.environ["LAMBDA_RUNTIME_DIR"]
first = [task, *sys.argv[1:]]
rest = [each for each in sys.path if each not in ("", runtime, *first)]
# The client is loaded before the function's directories can hide a module that it needs.
sys.path[:] = [runtime, *rest]
from awslambdaric.__main__ import main

given = [each for each in os.environ["PYTHONPATH"].split(":") if each]
sys.path[:] = dict.fromkeys([*first, *given, runtime, *rest])
for directory in first:
    site.addsitedir(directory)
sys.argv[1:] = [os.environ["_HANDLER"]]
main(sys.argv)
