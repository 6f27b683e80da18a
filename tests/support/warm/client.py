"""`client.py SOCKET ARGUMENT...` does what `python ARGUMENT...` does, in a fork of the server.

It runs for every command, so it imports only built-in modules: `socket`, `signal` and `json` would triple its time.
"""

import _signal
import _socket
import marshal
import os
import select
import sys


def main():
    address, *arguments = sys.argv[1:]
    files = list_open_files()
    umask = os.umask(0)
    os.umask(umask)
    folder = os.getcwd()  # noqa: PTH109
    request = marshal.dumps((arguments, folder, dict(os.environ), umask, files))
    rights = b"".join(number.to_bytes(4, sys.byteorder) for number in files)

    connection = _socket.socket(_socket.AF_UNIX)
    # The whole path can be too long for a socket.
    socket_folder, socket_name = os.path.split(address)
    os.chdir(socket_folder)
    connection.connect(socket_name)
    os.chdir(folder)
    connection.sendmsg([b"\0"], [(_socket.SOL_SOCKET, _socket.SCM_RIGHTS, rights)])
    connection.sendall(request)
    with open(connection.fileno(), "rb", buffering=0, closefd=False) as replies:
        pid = int(replies.readline())
        if not pid:
            os.execv(sys.executable, [sys.executable, *arguments])  # noqa: S606 - the server declined
        for number in (_signal.SIGINT, _signal.SIGTERM):
            _signal.signal(number, lambda number, _: os.kill(pid, number))
        # Python handles a signal that comes just before a blocking call only when that call returns.
        while not select.select([connection], [], [], 1)[0]:
            pass
        exit_code = int(replies.readline())
    # A shell reports death by a signal in the same way.
    os._exit(exit_code if exit_code >= 0 else 128 - exit_code)


def list_open_files():
    """Return the inherited descriptors. Beside the three streams, a worker has the pipes to its parent."""
    # The listing includes its own descriptor, which is closed afterwards.
    return [int(name) for name in os.listdir("/proc/self/fd") if os.path.lexists(f"/proc/self/fd/{name}")]  # noqa: PTH208


if __name__ == "__main__":
    main()
