/** Entry of the language server process, and of its threads for checks and for trial runs. */

import { isMainThread, workerData } from 'node:worker_threads';
import { deferSlowTopologies } from '../language/semantics/values/kind-findings.ts';
import { tellMemory } from '../runtime/host/process/tell-memory.ts';
import { answerOrders } from './check-thread.ts';
import { serveEditor } from './serve-editor.ts';
import { answerTrials, TRIAL_THREAD } from './trial-thread.ts';

tellMemory();
if (isMainThread) {
  deferSlowTopologies();
  serveEditor(process.argv.slice(2));
} else if (workerData === TRIAL_THREAD) answerTrials();
else answerOrders();
