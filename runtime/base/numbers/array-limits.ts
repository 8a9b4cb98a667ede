/** The limits of this process for typed arrays. Desktop VS Code is Electron, which allows far less than Node. */

/** B of one array of doubles in the oldest version of Node that runs Syncline. */
const LARGEST_IN_NODE = 8 * 2 ** 32;
/** B; the largest allocation of Chromium's PartitionAlloc (Electron pull request 52923). */
const LARGEST_IN_CHROMIUM = 2 ** 31 - 2 ** 21;
/** B; the allocator of V8's sandbox reserves this for all arrays of a process. */
const TOTAL_IN_ELECTRON = 8 * 2 ** 30;

export const USE_NODE = 'run the file with `syncline run` in a terminal, where Node.js does not have this limit';

const isElectron = (): boolean =>
  (globalThis as { process?: { versions?: { electron?: string } } }).process?.versions?.electron !== undefined;

/** B of all arrays together. */
export const totalArrayLimit = (): number => (isElectron() ? TOTAL_IN_ELECTRON : Number.POSITIVE_INFINITY);

let hasLargeArrays = false;

/** The pages of the array are never written, so it takes no memory. */
function allocatesLargeArray(): boolean {
  try {
    hasLargeArrays ||= new Float64Array(2 ** 28 + 1).length > 0;
    return hasLargeArrays;
  } catch {
    return false;
  }
}

/** The limit in B that one array of this size exceeds, if any. */
export function exceededArrayLimit(bytes: number): { readonly bytes: number; readonly isOfNode: boolean } | undefined {
  if (bytes > LARGEST_IN_NODE) return { bytes: LARGEST_IN_NODE, isOfNode: true };
  if (bytes <= LARGEST_IN_CHROMIUM || (!isElectron() && allocatesLargeArray())) return undefined;
  return { bytes: LARGEST_IN_CHROMIUM, isOfNode: false };
}
