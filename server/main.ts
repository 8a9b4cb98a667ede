/** Entry of the language server process, and of its thread for checks. */

import { isMainThread } from 'node:worker_threads';
import { deferSlowTopologies } from '../language/semantics/values/kind-findings.ts';
import { tellMemory } from '../runtime/host/process/tell-memory.ts';
import { answerOrders } from './check-thread.ts';
import { serveEditor } from './serve-editor.ts';

tellMemory();
if (isMainThread) {
  deferSlowTopologies();
  serveEditor(process.argv.slice(2));
} else answerOrders();
