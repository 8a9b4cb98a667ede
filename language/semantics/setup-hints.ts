/** Says how to install what the examples of the repository need. */
import type { LangiumDocument } from 'langium';
import type { UnusableModel } from '../../runtime/base/files/unusable-model.ts';

const FOR_PAPERS = 'run `npm run papers:data` in your clone of Syncline to download the data of these examples';
const FOR_FULL_SIZE = 'these examples also need `pip install torchvision`, then `python download.py` in their folder';

/** `undefined` if the source of the document's data is unknown. */
export function downloadHint({ uri }: LangiumDocument): string | undefined {
  return uri.path.includes('/examples/papers/') ? FOR_PAPERS : undefined;
}

export function modelHint({ uri }: LangiumDocument, { code, hint }: UnusableModel): string | undefined {
  const needsData = code === 'python/unavailable' && uri.path.includes('/examples/full-size/');
  return needsData ? `${hint}; ${FOR_FULL_SIZE}` : hint || undefined;
}
