/** The code that hints propose is valid: the calls that their texts spell out, and the arguments that they tell users to write. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { hintedChanges } from '../../language/fixes/hinted-changes.ts';
import type { AnyDescriptor } from '../../runtime/api/descriptor.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { analyze } from '../language/marks.ts';
import { sampleGenerated } from '../size.ts';
import { type Arguments, argumentsIn, callOf, otherValues } from './settings/arguments.ts';
import { EXPERIMENTS, OWN_TRIALS } from './settings/experiments.ts';

/** A call without gaps after a word of advice. Its arguments may be calls, but it has no variable parts and no paths. */
const PROPOSED_CALL = /\b(?:write|use|try|add|as in|such as|for example|or) \\?`(?:\w+:? )?((\w+)\([^`…$"]*\))\\?`/g;

function proposedCalls(): readonly string[] {
  const files = ['language', 'runtime', 'driver'].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.includes('generated'))
      .map((file) => `${folder}/${file}`),
  );
  // `mean` and `median` are also functions, which need a body or an experiment around them.
  const kinds = new Set(
    builtinCatalog.kinds.filter(({ category }) => category !== 'aggregator').map(({ name }) => name),
  );
  const lines = files.flatMap((file) => readFileSync(file, 'utf8').split('\n'));
  const calls = lines
    .filter((line) => !/^\s*(?:\/[/*]|\*)/.test(line))
    .flatMap((line) => [...line.matchAll(PROPOSED_CALL)])
    .flatMap(([, call, name]) => (kinds.has(name) && !call.includes('...') ? call : []));
  return [...new Set(calls)];
}

async function errorsWith(kind: AnyDescriptor, args: Arguments) {
  const own = OWN_TRIALS[`${kind.category} ${kind.name}`];
  const call = callOf(kind, { ...argumentsIn(kind.examples[0], kind), ...own?.with, ...args });
  const { issues } = await analyze(
    `experiment e {\n${(own?.in ?? EXPERIMENTS[kind.category][0]).replace('@', call)}\n}`,
  );
  return { call, issues, errors: issues.filter(({ severity }) => severity === 'error') };
}

/** The arguments that the hints for these arguments propose, and that cause an error of their own. */
async function invalidProposals(kind: AnyDescriptor, args: Arguments): Promise<readonly string[]> {
  const before = await errorsWith(kind, args);
  const invalid: string[] = [];
  for (const { hint = '' } of before.issues) {
    const proposed = hintedChanges(hint).flatMap((change) => (change.is === 'argument' ? change : []));
    for (const { name, value } of proposed.filter(({ name }) => Object.hasOwn(kind.params, name))) {
      const { errors } = await errorsWith(kind, { ...args, [name]: value });
      const added = errors
        .filter(({ message }) => !before.errors.some((error) => error.message === message))
        // Arguments that belong together, such as `sites` and `between`, are asked for one after the other.
        .filter((error) => !error.hint?.startsWith('add '));
      invalid.push(...added.map(({ message }) => `${before.call}: ${hint} -> ${message}`));
    }
  }
  return invalid;
}

describe('the code in hints', () => {
  it('has only valid calls of kinds', async () => {
    const calls = proposedCalls();
    assert.ok(calls.length > 30, `only ${calls.length} calls`);
    const { issues } = await analyze(calls.map((call, i) => `let v${i} = ${call}`).join('\n'));
    // Names such as `lr` or `data` stand for the user's own values.
    const errors = issues.filter(
      ({ severity, message }) => severity === 'error' && !/^there is no (?!parameter)[\w ]+ `\w+`$/.test(message),
    );
    assert.deepEqual(
      errors.map(({ place, message }) => `${calls[place.startLine]}: ${message}`),
      [],
    );
  });

  const kinds = builtinCatalog.kinds.filter(
    ({ category, name }) => EXPERIMENTS[category].length > 0 && name !== 'fromTorch',
  );
  for (const kind of sampleGenerated(kinds, { reduced: 70, complete: 25 })) {
    it(`proposes valid arguments for the ${kind.category} \`${kind.name}\``, async () => {
      const invalid: string[] = [];
      for (const param of Object.keys(kind.params)) {
        for (const value of otherValues(kind, param).slice(0, 3))
          invalid.push(...(await invalidProposals(kind, { [param]: value })));
      }
      assert.deepEqual(invalid, []);
    });
  }
});
