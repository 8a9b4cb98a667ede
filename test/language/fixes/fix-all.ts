/** Fix All, as the editor applies it. */
import { offeredFor } from '../editor/offered-fixes.ts';

export const afterFixAll = async (text: string): Promise<string> =>
  (await offeredFor(text, 'source.fixAll'))[0]?.after ?? text;
