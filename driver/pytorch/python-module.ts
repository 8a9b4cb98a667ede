/** Collects the definitions of an exported file: a function for each body and `fn`, and the constants that they read. */

import * as ast from '../../language/generated/ast.ts';
import type { ElaboratedFile } from '../../language/semantics/elaborate-file.ts';
import type { Body } from '../../runtime/api/body.ts';
import type { Catalog } from '../../runtime/api/descriptor.ts';
import type { Expr, KindExpr } from '../../runtime/api/expr.ts';
import { partsOf } from '../../runtime/base/expr/walk.ts';
import { argumentFor } from '../../runtime/bodies/written-heads.ts';
import { type BuiltIn, builtIn, exportedKind, type KindTexts, weightDifferences } from './built-in-kinds.ts';
import { withComments } from './comments.ts';
import { pluginTextOf } from './plugin-texts.ts';
import { BUILTINS, bracketed, CALLED_BUILTINS, freeName } from './python-text.ts';
import { type Module, readsLoss } from './scope.ts';
import type { SupportCode } from './support-code.ts';
import { type TranslatedBody, translateBody } from './translate-body.ts';

export interface ModuleParts {
  readonly catalog: Catalog;
  readonly texts: KindTexts;
  readonly declarations: ElaboratedFile['declarations'];
  readonly support: Pick<SupportCode, 'names' | 'publicNames'>;
  readonly altersMessages: boolean;
  /** The method of the experiment. Other optimizers are called by it. */
  readonly method: KindExpr;
}

export interface PythonModule extends Module {
  /** A kind whose arguments are values, on as many lines as it needs. */
  value(kind: KindExpr, args: (name: string) => string, width: number): string;
  translated(kind: KindExpr): TranslatedBody | undefined;
  readonly bodies: ReadonlyMap<Body, TranslatedBody>;
  readonly definitions: readonly (readonly string[])[];
  readonly notes: ReadonlySet<string>;
  readonly refusals: ReadonlySet<string>;
}

export function createModule({
  catalog,
  texts,
  declarations,
  support,
  altersMessages,
  method,
}: ModuleParts): PythonModule {
  const declared = new Map<Expr, ast.FnDeclaration | ast.LetDeclaration>();
  const ofPlugins = catalog.kinds.map(pluginTextOf).flatMap((text) => ('body' in text ? [text] : []));
  for (const [node, found] of [...declarations, ...ofPlugins.flatMap((text) => [...text.declarations])]) {
    const isNamed = ast.isFnDeclaration(node) || (ast.isLetDeclaration(node) && ast.isModel(node.$container));
    if (isNamed && found !== 'open' && found.expr && !declared.has(found.expr)) declared.set(found.expr, node);
  }
  const taken = new Set([...support.names, ...BUILTINS, 'state', 'worker']);
  const names = new Map<Body | Expr, string>();
  const variants = new Map<string, Map<string, string>>();
  const bodies = new Map<Body, TranslatedBody>();
  const definitions: (readonly string[])[] = [];
  const [notes, refusals] = [new Set<string>(), new Set<string>()];

  function newName(wanted: string): string {
    const name = freeName(wanted, (one) => taken.has(one));
    taken.add(name);
    return name;
  }
  function nameOf(key: Body | Expr, wanted: string): string {
    names.set(key, names.get(key) ?? newName(wanted));
    return names.get(key) as string;
  }
  const nameOfExpr = (expr: Expr): string => nameOf(expr, declared.get(expr)?.name ?? generatedName(expr));
  const resolved = (kind: KindExpr): BuiltIn => (kind.body ? { body: kind.body } : builtIn(kind, catalog, texts));

  function translated(kind: KindExpr): TranslatedBody | undefined {
    const found = resolved(kind);
    if (!('body' in found)) return undefined;
    if (!bodies.has(found.body)) {
      const position = definitions.push([]) - 1;
      // The text of a plugin is translated like a body of the file.
      const source = ofPlugins.some((text) => text.body === found.body) ? { ...kind, body: found.body } : kind;
      const body = translateBody(found.body, nameOf(found.body, kind.kind), source, module);
      bodies.set(found.body, body);
      definitions[position] = body.lines;
    }
    return bodies.get(found.body);
  }

  function checkCalled(kind: KindExpr, { wrapper, unit }: TranslatedBody): void {
    if (kind === method) return;
    if (wrapper === 'Method')
      refusals.add(`\`${kind.kind}\` inside another optimizer: its text computes its own gradients`);
    if (readsLoss(unit)) refusals.add(`\`loss\` in \`${kind.kind}\`: only the outermost optimizer can read it`);
  }

  function value(kind: KindExpr, args: (name: string) => string, width: number): string {
    const found = resolved(kind);
    const { note } = kind.body ? { note: undefined } : exportedKind(kind.category, kind.kind);
    if (note) notes.add(note);
    if ('body' in found && ofPlugins.some((text) => text.body === found.body))
      notes.add(
        `\`${kind.kind}\` is exported through \`written\` of its plugin, while the simulation runs its \`build\``,
      );
    for (const { doc, arguments: names } of weightDifferences(kind, catalog)) {
      if (names) notes.add(`\`${kind.kind}\` is exported through its text. ${doc}`);
    }
    if ('refused' in found) {
      refusals.add(found.refused);
      return 'None';
    }
    if ('python' in found) {
      const [start, first] = found.python.call.split('(');
      const items = found.python.params.filter((name) => name in kind.args).map((name) => `${name}=${args(name)}`);
      return bracketed(`${start}(`, first ? [first, ...items] : items, ')', width).join('\n');
    }
    if (kind.category === 'compressor') {
      notes.add(`\`${kind.kind}\` is a body, which defines no wire format: its result is sent uncompressed`);
    }
    const body = translated(kind) as TranslatedBody;
    checkCalled(kind, body);
    const items = [...body.params].map(([name, python]) => `${python}=${args(kind.body ? name : argumentFor(name))}`);
    return bracketed(`${body.wrapper}(`, [nameOf(found.body, kind.kind), ...items], ')', width).join('\n');
  }

  const module: PythonModule = {
    altersMessages,
    reserved: new Set([...support.publicNames, ...CALLED_BUILTINS, 'state', 'worker']),
    kind: (kind, args) => value(kind, args, Number.POSITIVE_INFINITY),
    declared: (expr) => declared.get(expr)?.name,
    namesIn(expr) {
      const found = expr.op === 'kind' ? resolved(expr) : undefined;
      return [
        ...(found && expr.op === 'kind' && 'body' in found ? [nameOf(found.body, expr.kind)] : []),
        ...(declared.has(expr) ? [nameOfExpr(expr)] : []),
        ...(expr.op === 'apply' ? [nameOfExpr(expr.body)] : []),
        ...partsOf(expr).flatMap(module.namesIn),
      ];
    },
    define(expr, variant, linesOf) {
      const first = nameOfExpr(expr);
      const known = variants.get(first) ?? new Map<string, string>();
      variants.set(first, known);
      if (!known.has(variant)) {
        const name = known.size === 0 ? first : newName(`${first}_${known.size + 1}`);
        const declaration = declared.get(expr);
        known.set(variant, name);
        definitions.push(declaration ? withComments(declaration, linesOf(name)) : linesOf(name));
      }
      return known.get(variant) as string;
    },
    note: (text) => notes.add(text),
    refuse: (text) => refusals.add(text),
    value,
    translated,
    bodies,
    definitions,
    notes,
    refusals,
  };
  return module;
}

/** A function without a declaration lists the components of a vector, computes `a < b < c`, or the mean of a list. */
function generatedName(body: Expr): string {
  if (body.op === 'comprehension') return 'components';
  return body.op === 'binary' && body.operator === 'and' ? 'isBetween' : 'meanOfList';
}
