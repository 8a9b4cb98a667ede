/** Says which work of a stored run starts again when it is continued, so that the user knows it beforehand. */
import { usesTorch } from '../../api/torch.ts';
import { headerIn, scanLines, scanRecords } from '../../base/records/scan.ts';
import { withCommas } from '../../base/units/format.ts';

/** A sentence about the results that another version of Syncline has computed; `undefined` if there are none. */
export function otherVersionNotice(records: string, version: string): string | undefined {
  const other = headerIn(records)?.origin?.syncline ?? 'an early version';
  const hasResults = other !== version && [...scanLines(records)].some(([{ type }]) => type === 'summary');
  return hasResults
    ? `its results are from Syncline ${other}, so Syncline ${version} computes all points again`
    : undefined;
}

/** A sentence about the trainings that were in progress; `undefined` if there were none. */
export function restartNotice(records: string): string | undefined {
  const [first, ...others] = [...scanRecords(records, ({ type }) => type === 'unfinished')]
    .filter((record) => record.type === 'unfinished')
    .filter(({ state }) => state !== 'stopped');
  if (!first) return undefined;
  const axes = Object.entries(first.axes).map(([name, value]) => `${name} = ${value}`);
  const training = `the training${axes.length > 0 ? ` with ${axes.join(', ')}` : ''}`;
  const position = `step ${withCommas(first.step)} of ${withCommas(first.maxSteps)}`;
  const restart = usesTorch(headerIn(records)?.plan)
    ? 'starts again from step 0, unless it ran on a device and has a checkpoint'
    : 'starts again from step 0, because it has no checkpoint';
  return `${training} had reached ${position}, and ${restart}${others.length > 0 ? `; so do ${others.length} more` : ''}`;
}
