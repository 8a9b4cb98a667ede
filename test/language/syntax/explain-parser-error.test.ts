import { expectFixed, expectIssues } from '../marks.ts';

const inExperiment = (lines: string) => `
      experiment e {
        allreduce size on ring(4, bandwidth: 1 GB/s) using ring
        vary size = [1 MiB, 2 MiB]
${lines.replace(/^\n/, '').trimEnd()}
      }
    `;

describe('syntax errors in a declaration', () => {
  it('a missing comma', () =>
    expectFixed(
      `
      topology pod = torus(8 8, bandwidth: 16 GB/s)
                           ^ syntax expected \`,\` between \`8\` and \`8\`
      `,
      'topology pod = torus(8, 8, bandwidth: 16 GB/s)',
    ));

  it('dimensions with an x between them', () =>
    expectFixed(
      `
      topology pod = torus(8x8x4, bandwidth: 16 GB/s)
                            ^^^^ syntax dimensions are separated by commas, found \`x8x4\`; write \`8, 8, 4\`
      `,
      'topology pod = torus(8, 8, 4, bandwidth: 16 GB/s)',
    ));

  it('dimensions with an x and spaces between them', () =>
    expectIssues(`
      topology pod = torus(8 x 8, bandwidth: 16 GB/s)
                             ^^^ syntax write \`8, 8\`
    `));

  it('`=` after the name of a parameter', () =>
    expectFixed(
      `
      topology pod = ring(8, bandwidth = 16 GB/s)
                                       ^ syntax expected \`:\` between a name and its value, found \`=\`; write \`bandwidth: …\`
      `,
      'topology pod = ring(8, bandwidth : 16 GB/s)',
    ));

  it('`:` after the name of a declaration', () =>
    expectFixed(
      `
      topology pod: ring(8, bandwidth: 16 GB/s)
                  ^ syntax expected \`=\`, found \`:\`
      `,
      'topology pod= ring(8, bandwidth: 16 GB/s)',
    ));

  it('square brackets around arguments', () =>
    expectIssues(`
      topology pod = torus[8, 8]
                     ^^^^^^^^^^^ type/mismatch arguments are written in round brackets, found \`torus[8, 8]\`; write \`torus(8, 8)\`
    `));

  it('no name, no keyword, a keyword as a name', () =>
    expectIssues(`
      topology torus(8, 8, bandwidth: 16 GB/s)
                     ^ syntax expected \`)\`, found \`8\`; a declaration needs a name: \`topology pod = torus(…)\`
      let seed = 3
          ^^^^ syntax expected a name, found the keyword \`seed\`; choose another word
      topologi pod = ring(8, bandwidth: 16 GB/s)
      ^^^^^^^^ syntax \`topologi\` is not a keyword here; did you mean \`topology\`?
    `));

  it('a declaration without keyword', () =>
    expectIssues(`
      pod = ring(8, bandwidth: 16 GB/s)
      ^^^ syntax write \`topology pod = …\` or \`algorithm pod = …\`
    `));

  it('a missing bracket is marked where it is missing', () =>
    expectIssues(`
      topology pod = ring(8,
        bandwidth: 16 GB/s,
        latency: 150 ns
                      ^ syntax expected \`)\`, found the end of the line

      topology web = ring(4, bandwidth: 1 GB/s)
    `));

  it('a decimal comma', () =>
    expectFixed(
      `
      let a = 3,5
              ^^^ number/form decimals are written with a point, found \`3,5\`
      `,
      'let a = 3.5',
    ));

  it('two stars for a power', () =>
    expectIssues(`
      let a = 2 ** 3
                ^^ syntax a power is written \`2 ^ 3\`
    `));

  it('an operator without its right side', () =>
    expectIssues(`
      let a = 1 + * 2
                  ^ syntax unexpected \`*\` after \`+\`
      let b = (1 + 2
                   ^ syntax expected \`)\`, found the end of the line
      let c = 1 +
                ^ syntax expected an expression, found the end of the file
    `));
});

describe('syntax errors in an experiment', () => {
  it('no closing bracket at the end of the file', () =>
    expectIssues(`
      experiment e {
        allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) using ring
                                                               ^ syntax expected \`}\`, found the end of the file
    `));

  it('no closing bracket before the next experiment', () =>
    expectIssues(`
      experiment e {
        allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) using ring
                                                               ^ syntax the block of \`experiment\` in line 1 is not closed

      experiment f {
        allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) using ring
      }
    `));

  it('a closing bracket too many', () =>
    expectIssues(`
      experiment e {
        allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) using ring
      }
      }
      ^ syntax there is no open \`{\` for this \`}\`
    `));

  it('lines outside', () =>
    expectIssues(`
      expect time < 1 s
      ^^^^^^ syntax \`expect\` is outside of an experiment; move it inside \`experiment name { … }\`
    `));

  it('a title without a name', () =>
    expectIssues(`
      experiment "all of it" {
                 ^^^^^^^^^^^ syntax expected a name before the title, found \`"all of it"\`; write \`experiment name "all of it" {\`
        allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) using ring
      }
    `));

  it('a misspelt or unknown word at the beginning of a line', () =>
    expectIssues(
      inExperiment(`
        expct time < 1 s
        ^^^^^ syntax did you mean \`expect\`?
      `),
    ));

  it('an algorithm or groups after a complete line, however it is wrapped', () =>
    expectIssues(`
      experiment e {
        seed 1  on ring(4,
          bandwidth: 1 GB/s) using ring
                             ^^^^^ syntax \`on\` alone takes no algorithm; a collective is \`allreduce SIZE on TOPOLOGY using ALGORITHM\`
      }
      experiment f {
        train quadratic([1]) with sgd(0.1) for 2 steps
          on ring(4, bandwidth: 1 GB/s) using ring
                                        ^^^^^ syntax \`on\` alone takes no algorithm; a training is \`train PROBLEM with OPTIMIZER on TOPOLOGY using ALGORITHM for N steps\`
      }
      experiment g {
        allreduce 1 MiB on ring(4, bandwidth: 1 GB/s)
          using ring across [[0, 1]]
                     ^^^^^^ syntax \`across\` comes before \`using\`; write \`on TOPOLOGY across GROUPS using ALGORITHM\`
      }
    `));

  it('the order of the sentence', () =>
    expectIssues(`
      experiment e {
        allreduce 1 MiB using ring on ring(4, bandwidth: 1 GB/s)
                        ^^^^^ syntax expected \`on\`, found \`using\`; the line is \`allreduce SIZE on TOPOLOGY using ALGORITHM\`
      }
      experiment f {
        allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) with ring
                                                      ^^^^ syntax expected \`using\`, found \`with\`
      }
    `));

  it('keywords before names, or as names, cause no errors in other lines', () =>
    expectIssues(`
      topology pod = ring(4, bandwidth: 1 GB/s)
      experiment e {
        allreduce 1 MiB on topology pod using ring
                           ^^^^^^^^ syntax expected the name of the topology, found the keyword \`topology\`; write only the name
        let a = time * 2
        expect a < 1 s
      }
      experiment f {
        allreduce size on pod using alg
        vary algorithm = [ring, multitree]
             ^^^^^^^^^ syntax expected a name, found the keyword \`algorithm\`; choose another word, such as \`alg\`
        vary size = [1 MiB]
        expect tim < 1 s
               ^^^ name/unknown
      }
      experiment g {
        allreduce 1 MiB on pod using ring
        expect tim < 1 s
               ^^^ name/unknown
      }
    `));
});

describe('syntax errors in a line', () => {
  it('`vary` in other words', () =>
    expectFixed(
      inExperiment(`
        vary n in [1, 2]
               ^^ syntax expected \`=\`, found \`in\`
      `).replace('size on ring(4', 'size on ring(n'),
      inExperiment('        vary n = [1, 2]').replace('size on ring(4', 'size on ring(n'),
    ));

  it('ranges in words', () =>
    expectIssues(`
      experiment e {
        allreduce size on ring(4, bandwidth: 1 GB/s) using ring
        vary size = 1 MiB to 2 MiB
                          ^^ syntax a range is written \`1 MiB .. 8 MiB by *2\`
      }
    `));

  it('a factor with an x', () =>
    expectIssues(`
      experiment e {
        allreduce size on ring(4, bandwidth: 1 GB/s) using ring
        vary size = 1 MiB .. 8 MiB by 2x
                                       ^ syntax multiplication needs a \`*\`, found \`2x\`; write \`by *2\`
      }
    `));

  it('a list without brackets', () =>
    expectIssues(`
      experiment e {
        allreduce size on ring(4, bandwidth: 1 GB/s) using ring
        vary size = 1 MiB, 2 MiB
                         ^ syntax expected the end of the line, found \`,\`; a list is written in square brackets: \`[a, b]\`
      }
    `));

  it('two axes on one line', () =>
    expectFixed(
      `
      experiment e {
        allreduce size on ring(n, bandwidth: 1 GB/s) using ring
        vary size = [1 MiB, 2 MiB], n = [4, 8]
                                  ^ syntax expected the end of the line, found \`,\`; each axis needs its own line: \`vary n = …\`
      }
      `,
      `
      experiment e {
        allreduce size on ring(n, bandwidth: 1 GB/s) using ring
        vary size = [1 MiB, 2 MiB]
        vary n = [4, 8]
      }
      `,
    ));

  it('assignment for equality', () =>
    expectFixed(
      inExperiment(`
        expect size = 1 MiB
                    ^ syntax expected a comparison, found \`=\`; equality is written \`==\`
      `),
      inExperiment('        expect size == 1 MiB'),
    ));

  it('comparisons of two directions in a chain', () =>
    expectIssues(
      inExperiment(`
        expect 1 us < time > 1 s
                           ^ syntax only two comparisons of one direction chain
      `),
    ));

  it('operators in other words', () =>
    expectFixed(
      inExperiment(`
        expect time < 1 s AND size > 1 B
                          ^^^ syntax \`AND\` is not a keyword here; did you mean \`and\`?
      `),
      inExperiment('        expect time < 1 s and size > 1 B'),
    ));

  it('a condition of a claim with `if`', () =>
    expectFixed(
      inExperiment(`
        expect time < 1 s if size > 1 B
                          ^^ syntax write \`where\`
      `),
      inExperiment('        expect time < 1 s where size > 1 B'),
    ));

  it('a number in the brackets of a metric', () =>
    expectIssues(
      inExperiment(`
        expect time[2] < 1 s
                    ^ type/mismatch square brackets read a result at another point of the sweep, as in \`time[size: 1 MiB]\`
      `),
    ));

  it('a kind with parameters and no body, and a function without `return`', () =>
    expectIssues(`
      topology pod(n: count) = torus(n, n, bandwidth: 1 GB/s)
                             ^ syntax expected \`{\` and a body, found \`=\`; to define a kind with parameters, write a function: \`fn pod(n: count) = …\`
      fn half(x: real) { x / 2 }
                         ^ syntax expected \`return\`
    `));

  it('a chart without brackets', () =>
    expectIssues(
      inExperiment(`
        chart line x: size, y: time
                   ^ syntax expected \`(\`, found \`x\`
      `),
    ));

  it('incomplete lines do not include the next one', () =>
    expectIssues(`
      experiment e {
        allreduce 1 MiB on ring(4, bandwidth: 1 GB/s) using ring
        expect
             ^ syntax expected an expression, found the end of the line
        seed 4
        let a =
              ^ syntax expected an expression, found the end of the line
        expect tim < 1 s
               ^^^ name/unknown
      }
    `));
});
