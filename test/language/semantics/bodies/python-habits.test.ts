/** Python and NetworkX in topologies and algorithms: each hint gives a spelling that computes the intended value. */
import assert from 'node:assert/strict';
import { NETWORK_FUNCTIONS } from '../../../../runtime/bodies/functions/network-names.ts';
import { analyze, expectIssues, fullText } from '../../marks.ts';

const file = (lines: string): string => `topology g = ring(5, bandwidth: 1 GB/s, latency: 1 us)
algorithm own {
let list = [4, 2, 3]
let item = 2
${lines}
run allreduce 0 on ranks() using ring
}
experiment e { allreduce 1 MB on g using own }`;

async function onlyError(text: string) {
  const errors = (await analyze(text)).issues.filter(({ severity }) => severity === 'error');
  assert.equal(errors.length, 1, errors.map(fullText).join('\n'));
  return errors[0];
}

async function afterFix(text: string): Promise<string> {
  const error = await onlyError(text);
  assert.ok(error.fixes?.length, fullText(error));
  const { startLine, startCharacter, endCharacter } = error.place;
  const lines = text.split('\n');
  const line = lines[startLine];
  return lines
    .with(startLine, line.slice(0, startCharacter) + error.fixes[0].replacement + line.slice(endCharacter))
    .join('\n');
}

describe('Python in an algorithm', () => {
  for (const lines of [
    'require shortestPath(g, 0, 2) == [0, 1, 2]',
    'require shortestPath(ring(3, bandwidth: 1 GB/s), 0, target: 2) == [0, 2]',
    'require shortestPath(0, 2, weight: "latency", of: g) == [0, 1, 2]',
    'require nodes() == [0, 1, 2, 3, 4]',
    'require length(g.edges) == 10',
    'require inf > 1e308',
    'require float("inf") > 1e308',
    'for a, b in edges() { require hasEdge(a, b) }',
    'require any([v > 3 for v in list])',
    'require all([v > 2 for v in list]) == false',
    'require sort(list, reverse: true) == [4, 3, 2]',
    'require [7] * item == [7, 7]',
    'require list[1:] == [2, 3]',
    'require list[:-1] == [4, 2]',
    'require list[item:3] == [3]',
    'require list[0 .. 1] == [4, 2]',
    'if true { list.append(min(list)) }\nrequire list == [4, 2, 3, 2]',
    'let a, b = [(1, 2 s)][0]\nrequire a == 1 and b == 2 s',
  ]) {
    it(`fixes ${lines.split('\n')[0]}`, async () => expectIssues(await afterFix(file(lines))));
  }

  for (const [line, value] of [
    ['let x = list[-1]', '3'],
    ['let x = list[::-1]', '[3, 2, 4]'],
    ['let x = ranks()[1:3]', '[2, 3]'],
    ['let x = item in ranks()', 'true'],
    ['if item not in list { }', 'false'],
    ['let x = [v for v in list if item in list]', 'true'],
    ['let x = diameter()', '2'],
    ['let x = argsort(list)', '[1, 2, 0]'],
    ['let x = list.index(item)', '1'],
  ]) {
    it(`suggests a spelling for ${line}`, async () => {
      const message = fullText(await onlyError(file(line)));
      const spelling = /(?:write|as in) `(.*?)`/.exec(message)?.[1];
      assert.ok(spelling, message);
      await expectIssues(file(`require (${spelling}) == ${value}`));
    });
  }

  it('explains `continue` and generators', async () => {
    assert.match(fullText(await onlyError(file('for v in list { if v > 2 { continue } }'))), /`if not \(condition\)/);
    assert.match(fullText(await onlyError(file('let x = sum(v for v in list)'))), /square brackets/);
  });

  it('finds and compares tuples and lists', async () => {
    await expectIssues(
      file(`let pair = (0, 2)
require contains(edges(), (0, 1)) and not contains(edges(), pair) and pair == (0, item)
require contains(edges(), [0, 1]) and contains(allShortestPaths(0, 2), [0, 1, 2])`),
    );
    assert.equal((await onlyError(file('require contains(edges(), (0, 2))'))).code, 'body/require');
  });

  it('moves the topology to the end for every network function', async () => {
    for (const { name, params } of NETWORK_FUNCTIONS.filter(({ params }) => params.length > 1)) {
      const args = params.flatMap(({ optional }, i) => (optional ? [] : i)).join(', ');
      assert.equal((await onlyError(file(`let x = ${name}(g, ${args})`))).hint, `write \`${args}, of: g\``);
    }
  });

  it('swaps arguments only if no other order can be meant', async () => {
    const fixesOf = async (args: string) => {
      const { issues } = await analyze(
        `fn f(a: count, b: count, c: time, d: time) = a * c + b * d\nlet x = f(${args})`,
      );
      return issues.filter(({ message }) => message.includes('swapped')).map(({ fixes }) => fixes?.[0].replacement);
    };
    assert.deepEqual(await fixesOf('1, 3 s, 2, 4 s'), ['2, 3 s']);
    assert.deepEqual(await fixesOf('3 s, 1, 2, 4 s'), []);
    assert.deepEqual(await fixesOf('3 s, 4 s, 1, 2'), []);
  });
});
