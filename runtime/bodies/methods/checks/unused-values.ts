/**
 * Finds the statements whose value never reaches what a body returns, measures or requires. One pass builds the graph
 * of definitions and uses, as in static single assignment form; the statements that it cannot reach are unused.
 */
import { type Body, type BodyStatement, statementsIn } from '../../../api/body.ts';
import { writtenBy } from '../../watch/monitor.ts';
import { namesReadBy } from '../../watch/operands.ts';
import { GIVEN_NAMES } from '../given-names.ts';

/** A statement, or a merge of the definitions of a variable after a branch or at the start of a loop. */
interface Definition {
  readonly statement?: BodyStatement;
  readonly needs: (Definition | undefined)[];
}

/** The statements that set a variable without any effect. */
export function unusedStatements({ category, statements }: Body): readonly BodyStatement[] {
  const current = new Map<string, Definition | undefined>();
  const needed = new Set<Definition | undefined>();

  function merge(name: string, other?: Definition): Definition {
    const merged = { needs: [current.get(name), other] };
    current.set(name, merged);
    return merged;
  }

  /** `carried`: the variables that an iteration passes to the next. */
  function visitLoop(body: readonly BodyStatement[], carried: readonly string[], guard?: Definition): void {
    const entries = carried.map((name) => merge(name));
    for (const one of body) visit(one, guard);
    for (const [k, name] of carried.entries()) {
      entries[k].needs.push(current.get(name));
      current.set(name, entries[k]);
    }
  }

  function visitIf(statement: Extract<BodyStatement, { do: 'if' }>, guard: Definition): void {
    const names = namesWrittenIn([statement]);
    const before = names.map((name) => current.get(name));
    for (const one of statement.whenTrue) visit(one, guard);
    const whenTrue = names.map((name) => current.get(name));
    for (const [k, name] of names.entries()) current.set(name, before[k]);
    for (const one of statement.whenFalse) visit(one, guard);
    for (const [k, name] of names.entries()) merge(name, whenTrue[k]);
  }

  /** `guard`: the condition or loop around the statement. */
  function visit(one: BodyStatement, guard?: Definition): void {
    const definition = { statement: one, needs: [guard, ...namesReadBy(one).map((name) => current.get(name))] };
    if (one.do === 'if') visitIf(one, definition);
    else if ('body' in one) visitLoop(one.body, namesWrittenIn(one.body), definition);
    else if (one.do === 'measure' || one.do === 'require') needed.add(definition);
    else if (one.do === 'let' || (one.do === 'assign' && one.indices.length === 0)) current.set(one.name, definition);
    else if (one.do === 'state' || one.do === 'assign') merge(one.name, definition);
  }

  const all = statementsIn(statements);
  visitLoop(statements, namesWrittenIn(all.filter((one) => one.do === 'state')));
  for (const { name, isSet } of GIVEN_NAMES[category] ?? []) if (isSet) needed.add(current.get(name));
  // The set grows while it is read.
  for (const definition of needed) for (const other of definition?.needs ?? []) needed.add(other);
  const used = new Set([...needed].map((definition) => definition?.statement));
  return all.filter((one) => writtenBy(one) !== undefined && !used.has(one));
}

const namesWrittenIn = (block: readonly BodyStatement[]): readonly string[] => [
  ...new Set(statementsIn(block).flatMap((one) => writtenBy(one) ?? [])),
];
