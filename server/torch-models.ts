/**
 * The PyTorch models that the documents name. Python describes each in the background and then ends; the description
 * is kept until one of its source files or the interpreter changes.
 */
import { statSync } from 'node:fs';
import type { DescribeModel } from '../language/data-reader.ts';
import {
  createTorchHost,
  HOW_TO_SELECT_IN_EDITOR,
  refuseUntrustedUse,
  type TorchHost,
  type TorchHostOptions,
} from '../runtime/host/torch/torch-host.ts';

/** Asks an editor that has `selectsPython` among its options for the interpreter of a document. */
export const PYTHON_REQUEST = 'syncline/python';

export interface TorchModelsOptions extends Omit<TorchHostOptions, 'python' | 'howToSelect'> {
  isSelectedInEditor(): boolean;
  pythonOf(document: string): Promise<string | undefined>;
}

export interface TorchModels {
  readonly describe: DescribeModel;
  /** After a Python file has changed: forgets the models that it may affect. Returns whether there were any. */
  forgetChanged(): boolean;
  /** After the interpreter or the trust has changed. Returns whether a document has named a model. */
  forgetAll(): boolean;
}

interface Known {
  readonly value: ReturnType<DescribeModel>;
  /** The model's file, and the modules that it imports once they are known. */
  sources: readonly string[];
  stamps: string;
  host?: TorchHost;
  /** ms since 1970 */
  failedAt?: number;
}

/** ms after which the next check tries a failed model again, because the user may have installed what was missing. */
const RETRY = 20_000;

export function createTorchModels({ pythonOf, isSelectedInEditor, ...options }: TorchModelsOptions): TorchModels {
  const models = new Map<string, Known>();
  let wasAsked = false;

  function begin(file: string, uri: string, document: string): Known {
    const describe = async (): ReturnType<DescribeModel> => {
      const howToSelect = isSelectedInEditor() ? HOW_TO_SELECT_IN_EDITOR : undefined;
      known.host = createTorchHost({ ...options, howToSelect, python: await pythonOf(document) });
      const { sources, ...model } = await known.host.describe(uri, document).finally(known.host.close);
      if (known.stamps === stampsOf([file])) Object.assign(known, { sources, stamps: stampsOf(sources) });
      return model;
    };
    const known: Known = { value: Promise.resolve().then(describe), sources: [file], stamps: stampsOf([file]) };
    known.value.catch(() => {
      known.failedAt = Date.now();
    });
    return known;
  }
  function drop(file: string): void {
    models.get(file)?.host?.close();
    models.delete(file);
  }

  const describe: DescribeModel = async (uri, document) => {
    wasAsked = true;
    const file = refuseUntrustedUse(uri, document, options.howToTrust);
    const before = models.get(file);
    const isDue = before?.failedAt !== undefined && Date.now() - before.failedAt > RETRY;
    if (before && (isDue || before.stamps !== stampsOf(before.sources))) drop(file);
    const known = models.get(file) ?? begin(file, uri, document);
    models.set(file, known);
    const isCurrent = await known.value.catch(() => {}).then(() => models.get(file) === known);
    return isCurrent ? known.value : describe(uri, document);
  };
  const forget = (isAffected: (known: Known) => boolean): boolean => {
    const affected = [...models].filter(([, known]) => isAffected(known));
    for (const [file] of affected) drop(file);
    return affected.length > 0;
  };
  return {
    describe,
    forgetChanged: () =>
      forget(({ sources, stamps, failedAt }) => failedAt !== undefined || stamps !== stampsOf(sources)),
    forgetAll: () => forget(() => true) || wasAsked,
  };
}

const stampsOf = (files: readonly string[]): string =>
  files
    .map((file) => statSync(file, { throwIfNoEntry: false }))
    .map((found) => `${found?.size} ${found?.mtimeMs}`)
    .join();
