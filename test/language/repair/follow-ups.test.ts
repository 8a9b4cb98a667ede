/** One syntax error gives one message: errors that follow from it are dropped. */
import { expectIssues } from '../marks.ts';

const POD = 'topology pod = ring(4, bandwidth: 1 GB/s)';

describe('consequences of a syntax error are not reported', () => {
  it('a misspelt keyword of a declaration: no errors for its lines', () =>
    expectIssues(`
      ${POD}
      experment sizes {
      ^^^^^^^^^ syntax did you mean \`experiment\`?
        allreduce size on pod using alg
        vary size = [1 MiB]
        vary alg = [ring, direct]
        let faster = time[alg: ring] / time
        expect faster >= 1
      }
    `));

  it('a misspelt keyword of a declaration: no errors for uses of its name', () =>
    expectIssues(`
      topolgy pod = ring(4, bandwidth: 1 GB/s)
      ^^^^^^^ syntax did you mean \`topology\`?

      experment sizes {
      ^^^^^^^^^ syntax did you mean \`experiment\`?
        allreduce size on pod using alg
        vary size = [1 MiB]
        vary alg = [ring, direct]
        let faster = time[alg: ring] / time
        expect faster >= 1
      }

      experiment other {
        allreduce 1 MiB on pod using ring
      }
    `));

  it('a sentence with a syntax error: no errors for its axes', () =>
    expectIssues(`
      ${POD}
      experiment sizes {
        allredcue 1 MiB on pod using alg
        ^^^^^^^^^ syntax did you mean \`allreduce\`?
        vary alg = [ring, multitree]
        let speedup = time[alg: ring] / time
        expect speedup[alg: multitree] > 1
      }
    `));

  it('a list with a syntax error: no errors for missing values', () =>
    expectIssues(`
      ${POD}
      experiment sizes {
        allreduce 1 MiB on pod using alg
        vary alg = [ring multitree]
                    ^^^^ syntax expected \`,\` between \`ring\` and \`multitree\`
        expect time[alg: multitree] > 0 s
      }
    `));

  it('a body with a syntax error: it is not executed, and has no errors at its uses', () =>
    expectIssues(`
      topology own(n: count = 4) {
        node gpu[n]
        for (g in 0 ..< n) {
               ^^ syntax of a loop without brackets
          link gpu[g] <-> gpu[(g + 1) mod n] (bandwidth: 1 GB/s)
        }
      }
      experiment e {
        allreduce 1 MiB on net using ring
        vary net = [own, own(8)]
      }
    `));

  it('an incomplete line that includes the next one: no errors for the next one', () =>
    expectIssues(`
      ${POD}
      experiment sizes {
        allreduce 1 MiB on pod using ring
        chart line
                 ^ syntax expected \`(\`, found the end of the line
        expect time > 0 s where time < 1 s
      }
    `));

  it('independent errors are reported', () =>
    expectIssues(`
      topolgy pod = ring(4, bandwidth: 1 GB/s)
      ^^^^^^^ syntax
      topology web = rng(4, bandwidth: 1 GB/s)
                     ^^^ name/unknown
      experiment e {
        allreduce 1 MiB on web using ring
        seed
           ^ syntax
        expect time > 3
                      ^ unit/missing
      }
    `));
});
