# SPDX-License-Identifier: Apache-2.0
"""Locates the program's bin/, lib/ and share/."""

import os
import pathlib

# The package's own folder, unless the environment names a build folder.
HOME = pathlib.Path(os.environ.get("IMAGE_CLUSTER_AI_HOME") or pathlib.Path(__file__).parent)
