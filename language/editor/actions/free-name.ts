/** Usual names for extracted values, by the part of the operation or the category. */
export const USUAL_NAMES: Readonly<Record<string, string>> = {
  size: 'size',
  topology: 'net',
  algorithm: 'alg',
  workload: 'network',
  problem: 'task',
  optimizer: 'rule',
  workers: 'pool',
};

/** A name that is not used anywhere in the file, so that a new declaration cannot hide another. */
export function freeName(stem: string, text: string): string {
  const words = new Set(text.match(/\w+/g));
  if (!words.has(stem)) return stem;
  const base = stem.replace(/\d+$/, '');
  let number = 2;
  while (words.has(`${base}${number}`)) number++;
  return `${base}${number}`;
}
