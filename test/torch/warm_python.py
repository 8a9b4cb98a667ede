"""Runs scripts in forks of a Python that has already imported PyTorch, which takes seconds in a new process.

`warm_python.py SOCKET --serve MODULE` is the server, which imports the module and ends with its input.
`warm_python.py SOCKET [OPTION...] SCRIPT [ARG...]` passes its streams, folder and environment to a fork, and each of
the two ends with the other. Options and signals are not passed on. The exit code is 0 if the script succeeds, and
1 otherwise.
"""

import contextlib
import gc
import glob
import importlib
import importlib.machinery
import itertools
import json
import os
import runpy
import select
import signal
import socket
import sys
import threading
import warnings
from types import CodeType

STREAMS = [0, 1, 2]
FINISHED = b"finished"
SUPPORT_MODULES = ["dist/*.py", "dist/syncline_*/*.py"]


def call(address: str, arguments: list[str]) -> None:
    argv = list(itertools.dropwhile(lambda argument: argument.startswith("-"), arguments))
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(address)
        socket.send_fds(connection, [b" "], STREAMS)
        connection.sendall(json.dumps([argv, os.getcwd(), dict(os.environ)]).encode() + b"\n")
        sys.exit(0 if connection.makefile("rb").read() == FINISHED else 1)


def exit_with_caller(connection: socket.socket) -> None:
    connection.recv(1)
    os._exit(0)


def run_script(connection: socket.socket) -> None:
    _, received, _, _ = socket.recv_fds(connection, 1, len(STREAMS))
    for descriptor, stream in zip(received, STREAMS, strict=True):
        os.dup2(descriptor, stream)
        os.close(descriptor)
    sys.argv, folder, environment = json.loads(connection.makefile("rb").readline())
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    imported = filter(None, environment.get("PYTHONPATH", "").split(os.pathsep))
    sys.path[:1] = [os.path.dirname(os.path.abspath(sys.argv[0])), *imported]
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    # Equal states of the generators would hide a missing seed.
    sys.modules["torch"].seed()
    importlib.import_module("numpy.random").seed()
    threading.Thread(target=exit_with_caller, args=[connection], daemon=True).start()
    # That thread holds no lock, so the script can fork.
    warnings.filterwarnings("ignore", "This process .* is multi-threaded")
    pid = os.getpid()
    try:
        runpy.run_path(sys.argv[0], run_name="__main__")
    except SystemExit as stop:
        if stop.code:
            raise
    if os.getpid() == pid:  # the script may have forked
        connection.sendall(FINISHED)


def reap_children(*_: object) -> None:
    """Waiting for a fork adds its CPU time to the server's time, where `npm test` counts it."""
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass


def compile_support_modules() -> None:
    """Python stores no bytecode in tests, so each fork would compile these modules again."""
    loader = importlib.machinery.SourceFileLoader
    to_code = loader.source_to_code
    compiled: dict[tuple[str, bytes], CodeType] = {}
    for pattern in SUPPORT_MODULES:
        for path in map(os.path.abspath, glob.glob(pattern)):
            with open(path, "rb") as file:
                source = file.read()
            compiled[path, source] = compile(source, path, "exec", dont_inherit=True)

    def source_to_code(self: object, source: bytes, path: str, *args: object, **options: object) -> CodeType:
        return compiled.get((path, source)) or to_code(self, source, path, *args, **options)

    loader.source_to_code = source_to_code


def serve(address: str, module: str) -> None:
    listener = socket.create_server(address, family=socket.AF_UNIX)
    print("listening", flush=True)
    importlib.import_module(module)
    importlib.import_module("numpy.random")
    compile_support_modules()
    gc.freeze()
    signal.signal(signal.SIGCHLD, reap_children)
    while sys.stdin not in select.select([listener, sys.stdin], [], [])[0]:
        connection, _ = listener.accept()
        if os.fork() == 0:
            listener.close()
            run_script(connection)
            return
        connection.close()


if __name__ == "__main__":
    if sys.argv[2] == "--serve":
        serve(sys.argv[1], sys.argv[3])
    else:
        call(sys.argv[1], sys.argv[2:])
