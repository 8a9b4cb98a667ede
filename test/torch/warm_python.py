"""Runs scripts in forks of a Python that has already imported PyTorch, which takes seconds in a new process.

`warm_python.py SOCKET` is the server, which ends with its input. `warm_python.py SOCKET [OPTION...] SCRIPT [ARG...]`
passes its streams, folder and environment to a fork, and each of the two ends with the other. Options, signals and exit
codes are not passed on.
"""

import gc
import importlib
import itertools
import json
import os
import runpy
import select
import signal
import socket
import sys
import threading

STREAMS = [0, 1, 2]


def call(address: str, arguments: list[str]) -> None:
    argv = list(itertools.dropwhile(lambda argument: argument.startswith("-"), arguments))
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(address)
        socket.send_fds(connection, [b" "], STREAMS)
        connection.sendall(json.dumps([argv, os.getcwd(), dict(os.environ)]).encode() + b"\n")
        connection.recv(1)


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
    sys.path[0] = os.path.dirname(sys.argv[0])
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    # Equal states of the generators would hide a missing seed.
    sys.modules["torch"].seed()
    importlib.import_module("numpy.random").seed()
    threading.Thread(target=exit_with_caller, args=[connection], daemon=True).start()
    runpy.run_path(sys.argv[0], run_name="__main__")


def serve(address: str) -> None:
    listener = socket.create_server(address, family=socket.AF_UNIX)
    print("listening", flush=True)
    importlib.import_module("torch")
    gc.freeze()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    while sys.stdin not in select.select([listener, sys.stdin], [], [])[0]:
        connection, _ = listener.accept()
        if os.fork() == 0:
            listener.close()
            run_script(connection)
            return
        connection.close()


if __name__ == "__main__":
    if len(sys.argv) > 2:
        call(sys.argv[1], sys.argv[2:])
    else:
        serve(sys.argv[1])
