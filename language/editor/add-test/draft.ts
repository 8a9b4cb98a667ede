/** The declarations of a test while it is written, and the parts that all categories share. The formatter lays them out. */
import type { OfferedProperty } from '../../../runtime/api/add-test-request.ts';
import { code } from '../../semantics/issues.ts';
import { freeName } from '../actions/free-name.ts';
import { openParams } from './arguments.ts';
import type { TestedMethod } from './tested-method.ts';

export interface Draft {
  readonly method: TestedMethod;
  readonly declarations: readonly string[];
  /** A name that hides no declaration of the file. */
  name(this: void, stem: string): string;
  /** Declares a problem or an optimizer, unless an earlier test has the same one. Returns its name. */
  helper(stem: string, textOf: (name: string) => string): string;
  /** Its name is the method's name with `suffix`. Lines that are `false` are omitted. */
  experiment(suffix: string, doc: string, lines: readonly (string | false)[]): void;
}

/** How the methods of one category are tested. */
export interface TestTemplate {
  readonly properties: readonly OfferedProperty[];
  /** What the laws run on, for the message if a method does not fit. */
  readonly setup: string;
  /** A `train` line that is only checked, because the checker does not follow a probe into the method that it calls. */
  directUse?(draft: Draft): string;
  laws(draft: Draft, properties: readonly string[]): void;
  comparison(draft: Draft, reference: string): void;
}

const withoutSpaces = (text: string): string => text.replace(/\s+/g, '');

export function createDraft(method: TestedMethod, fileText: string): Draft {
  const declarations: string[] = [];
  const name = (stem: string): string => freeName(stem, method.takenNames.join(' '));
  return {
    method,
    declarations,
    name,
    helper(stem, textOf) {
      const existing = method.takenNames.find(
        (taken) => taken.startsWith(stem) && withoutSpaces(fileText).includes(withoutSpaces(textOf(taken))),
      );
      if (existing) return existing;
      const text = textOf(name(stem));
      if (!declarations.includes(text)) declarations.push(text);
      return name(stem);
    },
    experiment(suffix, doc, lines) {
      const head = `experiment ${name(method.name + suffix)} {`;
      declarations.push([`/** ${doc} */`, head, ...lines.filter(Boolean), '}'].join('\n'));
    },
  };
}

export const claim = (comment: string, condition: string): string => `// ${comment}\nexpect ${condition}`;

export function addLaws(draft: Draft, lines: readonly (string | false)[]): void {
  const { category, name } = draft.method;
  const guessed = openParams(draft.method).map((param) => code(param.name));
  draft.experiment('Laws', `Most ${category}s obey these laws. Delete a claim that does not apply to ${code(name)}.`, [
    guessed.length > 0 && `// Check the guessed ${guessed.length > 1 ? 'values' : 'value'} of ${guessed.join(', ')}.`,
    ...lines,
  ]);
}

interface Comparison {
  readonly written: string;
  readonly reference: string;
  /** The `train` line, for the name of the axis with the two calls. */
  train(axis: string): string;
  readonly equal?: typeof SAME_LOSS;
}

const SAME_LOSS = { metric: 'loss', tolerance: '1e-8%', comment: 'Both end at the same loss, up to rounding errors.' };

export function addComparison(draft: Draft, { written, reference, train, equal = SAME_LOSS }: Comparison): void {
  const { metric, tolerance, comment } = equal;
  const version = draft.name('version');
  const axis = draft.name('method');
  draft.experiment('Reference', 'Edit the arguments until both calls describe the same method.', [
    train(axis),
    `vary (${version}, ${axis}) = [\n("written", ${written}),\n("reference", ${reference})\n]`,
    claim(comment, `${metric} == ${metric}[${version}: "reference"] within ${tolerance} where ${version} == "written"`),
  ]);
}

/** Gives each sample its own minimum. The gradient is exact unless the method selects samples. */
const SAMPLE_TERM = ' + spread * mean(labels(iris, batch: 0))';

/** With the minimum at the origin, weights that wrongly shrink would look like convergence. */
export const addBowl = (draft: Draft): string =>
  draft.helper(
    'testBowl',
    (
      name,
    ) => `/** A quadratic that starts \`offset\` away from its minimum at 2. A \`spread\` makes the workers unequal. */
      problem ${name}(offset: real, spread: real) {
        state w = 2 + offset * sign(normal(3, 4, shared: true))
        let minimum   = 2 + spread * normal(3, 4, fixed: true)${draft.method.needsSamples ? SAMPLE_TERM : ''}
        let curvature = 1 + uniform(3, 4, fixed: true, shared: true) + spread * uniform(3, 4, fixed: true)
        loss = sum(curvature * (w - minimum) ^ 2) / 4
        measure ${draft.name('distance')} = sqrt(mean((w - 2) ^ 2))
      }`,
  );

/** It has matrices and biases, which a loop over layers usually treats differently. */
export const LAYERED_PROBLEM = 'network([dense(4, 3, biases: true)], iris)';

export const addUnequalProblem = (draft: Draft): string =>
  draft.method.hasLayers ? LAYERED_PROBLEM : `${addBowl(draft)}(offset: 1, spread: 1)`;
