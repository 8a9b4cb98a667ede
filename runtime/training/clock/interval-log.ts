/** Recent intervals of one activity of each worker. A deadline that stops a worker removes those after it. Times are in ticks. */

export interface IntervalLog {
  add(worker: number, end: number, ticks: number): void;
  /** Removes the parts after `time`, and returns their total length. */
  takeAfter(worker: number, time: number): number;
  /** No later deadline is before `time`. */
  forgetUntil(time: number): void;
}

export function createIntervalLog(nWorkers: number): IntervalLog {
  const byWorker = Array.from({ length: nWorkers }, (): { start: number; end: number }[] => []);
  return {
    add(worker, end, ticks) {
      if (ticks > 0) byWorker[worker].push({ start: end - ticks, end });
    },
    takeAfter(worker, time) {
      const intervals = byWorker[worker];
      let total = 0;
      while (intervals[intervals.length - 1]?.end > time) {
        const { start, end } = intervals.pop()!;
        total += end - Math.max(start, time);
        if (start < time) intervals.push({ start, end: time });
      }
      return total;
    },
    forgetUntil(time) {
      for (const intervals of byWorker) while (intervals[0]?.end <= time) intervals.shift();
    },
  };
}
