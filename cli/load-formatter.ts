/** Loads the formatter from the language server's bundle, so that commands which do not format start without it. */
import path from 'node:path';
import type { Environment } from '../driver/environment.ts';
import type { createSourceFormatter, FormatSource } from '../language/editor/formatting/format-source.ts';
import { loadCompiled } from '../runtime/host/process/load-compiled.ts';

interface Engine {
  readonly createSourceFormatter: typeof createSourceFormatter;
}

let formatter: FormatSource | undefined;

export function loadFormatter({ runnerPath }: Environment): FormatSource {
  const bundle = path.join(path.dirname(runnerPath), 'engine.cjs');
  formatter ??= (loadCompiled(bundle, 'format') as Engine).createSourceFormatter();
  return formatter;
}
