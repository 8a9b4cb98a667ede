/** Asks the extension about a point. A new request replaces the one that is under way. */
import type { ExplanationProgress } from '../../runtime/api/explanation.ts';
import type { PointDetails } from '../../runtime/api/point-details.ts';
import type { FromPanel, ToPanel } from '../messages.ts';

type Question = Omit<Extract<FromPanel, { type: 'details' }>, 'type' | 'nth'>;
type OnAnswer = (details: PointDetails) => void;
type OnProgress = (progress: ExplanationProgress) => void;

export interface PointRequests {
  /** `onDrop` is called if the request is cancelled or replaced. */
  ask(question: Question, onAnswer: OnAnswer, onProgress?: OnProgress, onDrop?: () => void): void;
  receive(message: Extract<ToPanel, { type: 'details' | 'pointProgress' }>): void;
  cancel(): void;
  isWaiting(): boolean;
}

export function createPointRequests(post: (message: FromPanel) => void): PointRequests {
  let nth = 0;
  let waiting:
    | { readonly onAnswer: OnAnswer; readonly onProgress?: OnProgress; readonly onDrop?: () => void }
    | undefined;
  return {
    ask(question, onAnswer, onProgress, onDrop) {
      waiting?.onDrop?.();
      waiting = { onAnswer, onProgress, onDrop };
      post({ type: 'details', nth: ++nth, ...question });
    },
    receive(message) {
      if (!waiting || message.nth !== nth) return;
      const { onAnswer, onProgress } = waiting;
      if (message.type === 'pointProgress') return onProgress?.(message.progress);
      waiting = undefined;
      onAnswer(message.details);
    },
    cancel() {
      if (waiting) post({ type: 'closePoint' });
      waiting?.onDrop?.();
      waiting = undefined;
    },
    isWaiting: () => waiting !== undefined,
  };
}
