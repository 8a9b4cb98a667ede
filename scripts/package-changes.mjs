// Changes of the code of packages in the bundles of commands and processes. Each removes work at the start whose result
// is known. The build fails if the original code has changed, and `test/cli/late-loading.test.ts` compares the results.
import { readFileSync } from 'node:fs';

/** By file: pairs of the original code and its replacement. */
const CHANGES = [
  // Chevrotain fills a table of 65,536 numbers, of which texts in ASCII need none.
  {
    filter: /chevrotain[\\/]lib[\\/]src[\\/]scan[\\/]lexer\.js$/,
    pairs: [
      [': charCodeToOptimizedIdxMap[charCode];', ': 255 + ~~(charCode / 255);'],
      ['if (charCodeToOptimizedIdxMap.length === 0) {', 'if (false) {'],
    ],
  },
  // Langium searches the grammar for unused rules, once for the lexer and once for the parser. Ours has none.
  {
    filter: /langium[\\/]lib[\\/]parser[\\/](?:parser-builder-base|token-builder)\.js$/,
    pairs: [['getAllReachableRules(grammar, false)', 'new Set(grammar.rules)']],
  },
  // Langium walks each rule and those that it calls to find whether it yields text. Ours declare that with `returns`.
  {
    filter: /langium[\\/]lib[\\/]utils[\\/]grammar-utils\.js$/,
    pairs: [['return isDataTypeRuleInternal(rule, new Set());', 'return rule.dataType !== undefined;']],
  },
];

/** For esbuild. */
export function changePackages(build) {
  for (const { filter, pairs } of CHANGES) {
    build.onLoad({ filter }, ({ path }) => {
      let contents = readFileSync(path, 'utf8');
      for (const [found, wanted] of pairs) {
        const pieces = contents.split(found);
        if (pieces.length !== 2)
          throw new Error(`expected \`${found}\` once in ${path}, found it ${pieces.length - 1} times`);
        contents = pieces.join(wanted);
      }
      return { contents, loader: 'js' };
    });
  }
}
