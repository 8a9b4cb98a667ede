/**
 * Estimated against measured run times: `node --import tsx test/bench/estimates.ts`. `--examples` measures all examples
 * instead of the fixed cases, which takes some minutes.
 */
import { measured, print, printJudged } from './measure-searches.ts';
import type { Compared } from './search-costs.ts';

/** The factor by which an estimate is off. An upper bound can only be too low. */
const errorOf = ({ estimated, seconds, isUpperBound }: Compared): number =>
  Math.max(seconds / estimated, isUpperBound ? 1 : estimated / seconds);
const ratioOf = ({ estimated, seconds }: Compared): string => (estimated / seconds).toFixed(2);

if (!process.argv.includes('--examples')) {
  for (const one of measured<Compared[]>('estimates'))
    printJudged(`estimated by measured time, ${one.name}`, ratioOf(one), 'from 1/3 to 3', errorOf(one) / 3);
} else {
  // Shorter estimates are not shown to users, and such runs mostly wait for the compiler.
  const long = measured<Compared[]>('examples').filter(({ estimated, seconds }) => Math.max(estimated, seconds) >= 1);
  for (const isUpperBound of [false, true]) {
    const own = long.filter((one) => one.isUpperBound === isUpperBound);
    const missed = own.filter((one) => errorOf(one) > 3);
    const [name, goal] = isUpperBound ? ['that may end early', 'at least 1/3'] : ['of known length', 'from 1/3 to 3'];
    printJudged(
      `examples of a second or more, ${name}`,
      `${own.length - missed.length} of ${own.length}`,
      goal,
      Math.max(...own.map(errorOf)) / 3,
    );
    for (const one of own) print(`  ${one.name}`, ratioOf(one));
  }
}
