# SPDX-License-Identifier: Apache-2.0
"""Quantization of a convolutional network to 8 bits without calibration images.

Activations get one scale per tensor, weights one per output channel. What calibration images would
tell is known from the batch normalisation: its offset and gain are the mean and the standard
deviation that a channel had in training. They give the range of a tensor, and the mean error that
rounded weights cause, which is subtracted from the bias.

Processors without VNNI add two neighbouring products in 16 bits, which 255 * 127 * 2 exceeds. So
two neighbouring weights together get at most 127: nothing saturates, and every processor computes
the same sums.
"""
import math
import operator
import struct
from collections.abc import Sequence
from typing import NamedTuple

MAX_WEIGHT = 127
RANGE_DEVIATIONS = 4.0  # values further from the mean are clipped
RELU6_MAX = 6.0


class Statistics(NamedTuple):
    """The distribution of each channel in training."""

    means: list[float]
    deviations: list[float]


class Activations(NamedTuple):
    """The range that 256 levels cover, and the mean of each channel."""

    low: float
    high: float
    means: list[float]


class Kernels(NamedTuple):
    """Quantized weights; for each output channel the scale and the mean error of its sums."""

    weights: list[int]
    scales: list[float]
    errors: list[float]


def sum_statistics(a: Statistics, b: Statistics) -> Statistics:
    """Of a + b, taken as independent."""
    return Statistics([x + y for x, y in zip(a.means, b.means)],
                      [math.hypot(x, y) for x, y in zip(a.deviations, b.deviations)])


def linear_activations(statistics: Statistics) -> Activations:
    """Of a tensor without an activation function; 0 is one of the levels."""
    high = max(abs(mean) + RANGE_DEVIATIONS * deviation for mean, deviation in zip(*statistics))
    return Activations(-high * 128 / 127, high, statistics.means)


def relu6_activations(statistics: Statistics) -> Activations:
    """Of a tensor after ReLU6."""
    return Activations(0.0, RELU6_MAX, [relu6_mean(mean, deviation) for mean, deviation in zip(*statistics)])


def relu6_mean(mean: float, deviation: float) -> float:
    """The mean of ReLU6(x) for a normally distributed x."""
    if deviation == 0:
        return min(max(mean, 0.0), RELU6_MAX)

    def cumulative(z: float) -> float:
        return (1 + math.erf(z / math.sqrt(2))) / 2

    def density(z: float) -> float:
        return math.exp(-z * z / 2) / math.sqrt(2 * math.pi)

    low, high = -mean / deviation, (RELU6_MAX - mean) / deviation
    return (mean * (cumulative(high) - cumulative(low)) + deviation * (density(low) - density(high))
            + RELU6_MAX * (1 - cumulative(high)))


def to_float32(value: float) -> float:
    return float(struct.unpack("<f", struct.pack("<f", value))[0])


def quantize_kernels(weights: Sequence[float], inputs: Sequence[Sequence[float]]) -> Kernels:
    """Quantize consecutive kernels. `inputs` has a row per kernel: the mean input of each weight."""
    result = Kernels([], [], [])
    start = 0
    for means in inputs:
        kernel = weights[start:start + len(means)]
        start += len(means)
        pairs = map(operator.add, kernel[0::2], kernel[1::2])
        scale = to_float32(max(map(abs, [*kernel, *pairs])) / MAX_WEIGHT) or 1.0
        quantized = [round(weight / scale) for weight in kernel]
        result.weights.extend(quantized)
        result.scales.append(scale)
        result.errors.append(sum((q * scale - weight) * mean for q, weight, mean in zip(quantized, kernel, means)))
    return result
