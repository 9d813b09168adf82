# SPDX-License-Identifier: Apache-2.0
"""For test_distributed.py. It has its own module so that Ray's workers can import it."""
import os
import signal

from image_cluster_ai.datasets.shard import FileShard


class FatalShard(FileShard):
    """Kills the process that reads it, as the kernel does when memory runs out."""

    def entries(self):
        os.kill(os.getpid(), signal.SIGKILL)
