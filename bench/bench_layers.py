#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Profile a checkpoint's int8 image graph on one core, and print the limit of its speed.

usage: bench_layers.py STORE/MODEL/image.int8.onnx

The limit is all of its int8 multiply-adds at the rate of its fastest layer.
needs: numpy openvino
"""
import collections
import importlib
import math
import sys

import numpy as np

RUNS = 30
SETTINGS = {"NUM_STREAMS": "1", "INFERENCE_NUM_THREADS": "1", "INFERENCE_PRECISION_HINT": "f32", "PERF_COUNT": "YES"}


def main() -> None:
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    compiled = importlib.import_module("openvino").Core().compile_model(sys.argv[1], "CPU", SETTINGS)
    pixels = np.random.default_rng(0).random(tuple(compiled.input().shape), np.float32)
    for _ in range(RUNS):
        compiled([pixels])
    microseconds: collections.Counter[str] = collections.Counter()
    products, best_rate = 0, 0.0
    for layer in compiled.get_runtime_model().get_ordered_ops():
        kind, kernel, time = (layer.get_rt_info()[key].astype(str)
                              for key in ("layerType", "primitiveType", "execTimeMcs"))
        microseconds[f"{kind}, {kernel}"] += int(time) if time.isdigit() else 0
        if kind == "Convolution" and kernel.lower().endswith(("i8", "u8")):
            n = math.prod(layer.get_output_shape(0)) * layer.get_input_shape(0)[1]
            products += n
            best_rate = max(best_rate, n / int(time))
    for name, total in [("all", microseconds.total()), *microseconds.most_common(8)]:
        print(f"{total / 1e3:6.1f} ms  {name}")
    print(f"{products / best_rate / 1e3:6.1f} ms  the limit: {products / 1e9:.1f} billion multiply-adds, "
          f"{best_rate / 1e3:.0f} billion a second")


if __name__ == "__main__":
    main()
