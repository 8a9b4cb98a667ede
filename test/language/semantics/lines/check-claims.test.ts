import { expectIssues } from '../../marks.ts';

const around = (claims: string) => `
      experiment e {
        allreduce size on ring(n, bandwidth: 1 GB/s) using ring
        vary size = [1 MiB, 2 MiB]
        vary n = [2, 4]
        let total = n * size
        let speedup = time[n: 2] / time
        ${claims}
      }
    `;

describe('a claim without a point', () => {
  it('has a `where` that no point fulfils', () =>
    expectIssues(
      around(`expect time > 0 s where size >= 4 MiB
                                ^^^^^^^^^^^^^ warning expect/vacuous no point of the sweep satisfies the \`where\``),
    ));

  it('is found if only both conditions together exclude all points, or if one reads results', () =>
    expectIssues(
      around(`expect time > 0 s where n > 2 and total < 4 MiB
                                ^^^^^^^^^^^^^^^^^^^^^^^ warning expect/vacuous
        expect time > 0 s where n > 4 and efficiency > 0.5
                                ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning expect/vacuous`),
    ));

  it('is not reported if a point can fulfil `where`', () =>
    expectIssues(
      around(`expect time > 0 s where n > 2 and size < 2 MiB
        expect time > 0 s where efficiency > 0.99
        expect time > 0 s where n > 4 or efficiency > 0.5
        expect time > 0 s where speedup > 9`),
    ));
});

describe('an equation in a claim', () => {
  it('of a simulated and a calculated time needs a tolerance', () =>
    expectIssues(
      around(`let closed = 2 * (n - 1) * size / n / (1 GB/s)
        expect time == closed
               ^^^^^^^^^^^^^^ warning expect/exact write \`time == closed within 1%\`
        expect time / 2 == time[n: 2] / 2
               ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning expect/exact`),
    ));

  it('can be exact for counts, constants and the same metric at two points', () =>
    expectIssues(
      around(`expect stepsPerPhase == n - 1
        expect time / n == 1 ms
        expect time[n: 2] == time
        expect total == n * size`),
    ));

  it('is what `within` belongs to, with a share or a unit that fits', () =>
    expectIssues(
      around(`expect time < 1 ms within 1%
                                  ^^ expect/tolerance
        expect time == 1 ms within 1 MiB
                                   ^^^^^ unit/mismatch \`within\` takes a time, found a size in bytes`),
    ));
});
