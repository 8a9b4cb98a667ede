/** Reads the Python files of `templates/pytorch`. It follows imports, because a browser cannot list a folder. */
import type { PythonTemplates } from '../../api/export-request.ts';

export const SUPPORT_PACKAGE = 'syncline_torch';

/** `read` takes a path within `templates/pytorch`. */
export async function readTemplates(read: (file: string) => string | Promise<string>): Promise<PythonTemplates> {
  const support: Record<string, string> = {};
  const names = new Set(['__init__']);
  for (const name of names) {
    support[name] = await read(`${SUPPORT_PACKAGE}/${name}.py`);
    for (const [, imported] of support[name].matchAll(/^from \.(\w+) import/gm)) names.add(imported);
  }
  return { support, train: await read('train.py') };
}
