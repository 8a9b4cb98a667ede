/** The page of a kind in the manual. Hovers show the shorter `describeKind`. */
import {
  describeKnownNames,
  examplesOf,
  fence,
  paramsNotWritten,
  printParamValue,
  signatureOf,
  typeName,
} from '../../language/docs/describe.ts';
import { paramsBySubject } from '../../language/docs/params-by-subject.ts';
import type { AnyDescriptor, Param } from '../../runtime/api/descriptor.ts';
import { describeRange } from '../../runtime/base/expr/check-param.ts';
import { describeExperiment, experimentOfKind } from './experiments/experiment-of-kind.ts';

/** The paragraph of a descriptor's text that says what the kind was checked against, with the lists that follow it. */
const VALIDATED = /^\*\*Validated\*\*:?\s+((?:(?!\n\n(?!- ))[\s\S])*)\n*/m;

/** Without the title. `answer` is the answer of the kind's experiment. */
export function kindPage(kind: AnyDescriptor, answer: string | undefined): string {
  const validation = VALIDATED.exec(kind.doc)?.[1];
  const sources = kind.cites.map(({ authors, title, venue, year }) => `- ${authors}: ${title}. ${venue}, ${year}.`);
  const metrics = (kind.metrics ?? []).map(({ name, unit, doc }) => `- \`${name}\`${unit ? ` [${unit}]` : ''}: ${doc}`);
  return paragraphs(
    `${kind.summary} ${describeKnownNames(kind)}`.trimEnd(),
    section('Example', exampleOf(kind, answer)),
    section('Parameters', parametersOf(kind)),
    section('How it works', kind.doc.replace(VALIDATED, '').trim()),
    section('Metrics', metrics.join('\n')),
    section('Write your own version', ownVersionOf(kind)),
    section('Validation and sources', paragraphs(validation ? asSentence(validation) : '', sources.join('\n'))),
  );
}

const paragraphs = (...parts: readonly string[]): string => parts.filter((part) => part !== '').join('\n\n');

const section = (title: string, text: string): string => (text === '' ? '' : `## ${title}\n\n${text}`);

const asSentence = (validation: string): string =>
  `Validated${/^(against|by|if|on|through|with) /.test(validation) ? '' : ':'} ${validation.trim()}`;

function exampleOf(kind: AnyDescriptor, answer: string | undefined): string {
  const experiment = experimentOfKind(kind);
  const others = examplesOf(kind).filter((call) => !experiment?.includes(call));
  if (experiment === undefined) return others.length > 0 ? fence(others.join('\n')) : '';
  return paragraphs(
    describeExperiment(experiment, answer),
    others.length > 0 ? `You can also write:\n\n${fence(others.join('\n'))}` : '',
  );
}

function parametersOf(kind: AnyDescriptor): string {
  const groups = paramsBySubject(kind).filter(({ params }) => params.length > 0);
  const tables = groups.map(({ subject, params }) => {
    const rows = params.map(([name, param]) => `| ${[`\`${name}\``, ...cellsOf(param)].map(asCell).join(' | ')} |`);
    const table = ['| name | values | default | meaning |', '| --- | --- | --- | --- |', ...rows].join('\n');
    return subject ? `### ${subject[0].toUpperCase()}${subject.slice(1)}\n\n${table}` : table;
  });
  const choices = Object.entries(kind.params).flatMap(([name, { choices = {} }]) => {
    const items = Object.entries(choices).map(([word, doc]) => `- \`${word}\`: ${doc}`);
    return items.length > 0 ? [`The values of \`${name}\`:\n\n${items.join('\n')}`] : [];
  });
  // One table shows the positions of the arguments; several do not.
  const order = groups.length > 1 ? `The order of the arguments:\n\n${fence(signatureOf(kind))}` : '';
  return paragraphs(...tables, ...choices, order);
}

function cellsOf(param: Param): readonly string[] {
  const fallback = param.default === undefined ? 'required' : `\`${printParamValue(param, param.default)}\``;
  const meaning = `${param.doc} ${describeKnownNames(param)}`.trimEnd();
  return [valuesOf(param), param.optional ? 'optional' : fallback, meaning];
}

function valuesOf(param: Param): string {
  const words = param.kind === 'boolean' ? ['true', 'false'] : Object.keys(param.choices ?? {});
  const range = describeRange(param);
  const isPlainNumber = range !== '' && !param.or && ['positive', 'real', 'fraction', 'count'].includes(param.kind);
  const type = words.map((word) => `\`${word}\``).join(', ') || (isPlainNumber ? '' : typeName(param));
  const values = [type, range].filter((part) => part !== '').join(', ');
  return `${param.list ? 'a list: ' : ''}${values}${param.per ? `; or a list, one per item of \`${param.per}\`` : ''}`;
}

const asCell = (text: string): string => text.replaceAll('|', '\\|').replace(/\s*\n\s*/g, ' ');

function ownVersionOf({ name, written, params, writtenDifferences = [] }: AnyDescriptor): string {
  if (!written) return '';
  const missing = paramsNotWritten(written, params);
  const without = missing.length > 0 ? `, without ${missing.join(', ')}` : '';
  const differences = writtenDifferences.map(({ doc }) => `- ${doc}`).join('\n');
  return paragraphs(
    `This is \`${name}\` written in Syncline${without}. Copy it into your file to change it.`,
    fence(written),
    differences === '' ? '' : `It differs from the built-in version:\n\n${differences}`,
  );
}
