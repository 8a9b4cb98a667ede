/** The pause between the build of the open files and the build of the many other files that import them. */
import type { Cancellation } from 'langium';

// Node and browsers have these.
declare function setTimeout(call: () => void, ms: number): unknown;
declare function clearTimeout(timer: unknown): void;

/** ms; longer than the time between two keys. */
const DURATION = 400;

export class BuildPause {
  /** Ends the pause early, for a request that would wait for it. */
  end: () => void = () => {};

  /** Also resolves when the build is cancelled. */
  wait(token: Cancellation.CancellationToken): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => this.end(), DURATION);
      const cancelled = token.onCancellationRequested(() => this.end());
      this.end = () => {
        this.end = () => {};
        clearTimeout(timer);
        cancelled.dispose();
        resolve();
      };
    });
  }
}
