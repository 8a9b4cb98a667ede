"""Prints the processor seconds of one step of EF21 with Top-1 on 20 workers, for dense data: SAMPLES FEATURES STEPS."""

import os
import sys
import time

os.environ["OPENBLAS_NUM_THREADS"] = "1"

import numpy as np

WORKERS = 20
samples, features, steps = map(int, sys.argv[1:])
blocks = np.array_split(np.random.default_rng(0).normal(size=(samples, features)), WORKERS)
x = np.zeros(features)
known = np.zeros((WORKERS, features))
everyone = np.arange(WORKERS)
start = time.process_time()
for _ in range(steps):
    now = np.array([-(1 / (1 + np.exp(a @ x))) @ a / len(a) for a in blocks]) + 0.2 * x / (1 + x * x) ** 2
    top = abs(now - known).argmax(1)
    known[everyone, top] = now[everyone, top]
    x = x - 0.02 * known.mean(0)
print((time.process_time() - start) / steps)
