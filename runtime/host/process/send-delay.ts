/**
 * Delays finished points, so that several are sent together. Uses a timer, so the event loop must run before `isOver`
 * is checked.
 */

/** ms */
const HELD_FOR = 5;

export interface SendDelay {
  /** Call this after sending, to delay further results. */
  begin(): void;
  /** Whether delayed results must be sent. */
  isOver(): Promise<boolean>;
  end(): void;
}

export function createSendDelay(): SendDelay {
  let isOver = false;
  let timer: NodeJS.Timeout | undefined;
  const end = (): void => clearTimeout(timer);
  return {
    begin() {
      end();
      isOver = false;
      timer = setTimeout(() => {
        isOver = true;
      }, HELD_FOR);
    },
    async isOver() {
      // Twice, because timers are not checked between input events and the first one.
      await new Promise(setImmediate);
      await new Promise(setImmediate);
      return isOver;
    },
    end,
  };
}
