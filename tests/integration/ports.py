# SPDX-License-Identifier: Apache-2.0
"""Ports for servers that must be told theirs, or that start again on the same one."""

import contextlib
import socket


class ReservedPorts(contextlib.ExitStack):
    """Loopback ports that no other process gets from the system until close().

    Each is held by a socket that is bound, but does not listen. Linux gives such a port neither to bind(0) nor to
    connect(), yet a server that sets SO_REUSEADDR, as all of ours do, can listen on it. Without a server, connections
    to it are refused."""

    def take(self):
        holder = self.enter_context(socket.socket())
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        holder.bind(("127.0.0.1", 0))
        return holder.getsockname()[1]
