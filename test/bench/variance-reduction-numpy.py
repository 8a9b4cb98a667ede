"""Prints the processor seconds of one single-sample step on a logistic loss: svrg|saga SAMPLES FEATURES STEPS."""

import math
import os
import sys
import time

os.environ["OPENBLAS_NUM_THREADS"] = "1"

import numpy as np

LR, DECAY = 0.01, 0.001
method = sys.argv[1]
samples, features, steps = map(int, sys.argv[2:])
random = np.random.default_rng(0)
data = random.normal(size=(samples, features))


def gradient(at: np.ndarray, row: int) -> np.ndarray:
    a = data[row]
    return DECAY * at - a / (1 + math.exp(a @ at))


x = snapshot = mean = np.zeros(features)
table = np.zeros((samples, features))
start = time.process_time()
for step, j in enumerate(random.integers(samples, size=steps)):
    if method == "svrg":
        if step % samples == 0:
            snapshot = x
            mean = DECAY * x - (1 / (1 + np.exp(data @ x))) @ data / samples
        x = x - LR * (gradient(x, j) - gradient(snapshot, j) + mean)
    else:
        new = gradient(x, j)
        change = new - table[j]
        x = x - LR * (change + mean)
        mean = mean + change / samples
        table[j] = new
print((time.process_time() - start) / steps)
