/** Checks the rules of `ARCHITECTURE.md` in the sources: the table of allowed imports, and invariants that are visible in the code. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { ROLES } from '../runtime/api/problem.ts';
import { SERIES_FORMS } from '../runtime/api/report.ts';
import { MEASURE_KINDS } from '../runtime/api/statement-kinds.ts';
import { FOLDS } from '../runtime/expr/folds.ts';
import { builtinCatalog } from '../runtime/plugins/catalog.ts';

interface Source {
  readonly path: string;
  readonly text: string;
  /** Without comments, but with string literals. */
  readonly code: string;
}

const ROOTS = ['runtime', 'language', 'server', 'cli', 'library', 'client', 'browser', 'playground', 'scripts'];

const sources: readonly Source[] = ROOTS.flatMap((root) =>
  readdirSync(root, { recursive: true, encoding: 'utf8' }).map((file) => join(root, file)),
)
  .filter((path) => path.endsWith('.ts') && !path.includes('generated'))
  .map((path) => {
    const text = readFileSync(path, 'utf8');
    return { path, text, code: withoutComments(text) };
  });

const page = readFileSync('ARCHITECTURE.md', 'utf8');
const moduleRows = tableBelow('| module | purpose | may import, beside itself |');
const packageRows = tableBelow('| package | purpose | reason for the choice |');
const modules = moduleRows.map(([module]) => module.replaceAll('`', ''));
const { devDependencies: dependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  devDependencies: Record<string, string>;
};

/** Whether a module may import a target. */
type Permission = (target: string) => boolean;

describe('the table of modules', () => {
  it('is found, with the packages of the product', () => {
    assert.ok(modules.includes('runtime/api') && modules.includes('client/webview'));
    const named = packageRows.flatMap(([packages]) => packages.split(', '));
    for (const name of Object.keys(dependencies).filter((name) => !name.startsWith('@types/')))
      assert.ok(named.includes(name), `no row says what \`${name}\` is for`);
  });

  for (const [module, , cell] of moduleRows) {
    it(`can be read: ${module.replaceAll('`', '')}`, () => assert.ok(permissionsOf(cell).length >= 0));
  }
});

describe('imports', () => {
  it('are found in sources', () => {
    const text = `import a, { b } from './a.ts';\nexport type { C } from "../c.ts";\nimport './d.ts';\nawait import('node:e');\nimport {\n  f,\n} from 'f';`;
    assert.deepEqual(importsOf(text), ['./a.ts', '../c.ts', 'f', './d.ts', 'node:e']);
  });

  for (const root of ROOTS) {
    it(`of ${root} are allowed by the table`, () => {
      const broken = sources.filter(({ path }) => path.startsWith(`${root}/`)).flatMap(brokenImports);
      assert.deepEqual(broken, []);
    });
  }
});

describe('rules for the code', () => {
  const offenders = (pattern: RegExp, within: readonly string[], except: readonly string[] = []) =>
    sources
      .filter(({ path }) => within.some((module) => path.startsWith(`${module}/`)))
      .filter(({ path }) => !except.some((module) => path.startsWith(`${module}/`)))
      .filter(({ code }) => pattern.test(code))
      .map(({ path }) => path);

  it('only files of plugins contain the name of a kind', () => {
    // A word that is also a parameter, choice, category, role, fold or kind of chart does not prove that the code names a kind.
    const choices = builtinCatalog.kinds.flatMap(({ params }) =>
      Object.values(params).flatMap((param) => Object.keys(param.choices ?? {})),
    );
    const other = new Set(builtinCatalog.kinds.flatMap((kind) => [...Object.keys(kind.params), kind.category]));
    // `none` is a member of many union types.
    for (const word of [...choices, ...ROLES, 'none']) other.add(word);
    for (const { name } of [...MEASURE_KINDS, ...FOLDS]) other.add(name);
    // The forms of charts, some of which are also names of kinds.
    for (const form of [...SERIES_FORMS, 'heatmap']) other.add(form);
    // Names of formats, such as `csv`, occur in the code of many tools.
    const named = builtinCatalog.kinds.filter(({ category }) => category !== 'exporter').map(({ name }) => name);
    const names = new Set(named.filter((name) => !other.has(name)));
    assert.ok(names.has('torus') && names.has('ring'));
    const quoted = new RegExp(`(['"])(${[...names].join('|')})\\1`);
    assert.match("catalog.find('topology', 'torus')", quoted);
    assert.deepEqual(offenders(quoted, ROOTS, ['runtime/plugins']), []);
  });

  it('the runtime and the language use no clock and no unseeded random numbers', () => {
    const impure = /\bDate\.now\b|\bnew Date\b|\bMath\.random\b|\bperformance\.now\b/;
    assert.match('const start = Date.now();', impure);
    // Its threads change when a gradient is computed, not its value.
    assert.deepEqual(offenders(impure, ['runtime', 'language'], ['runtime/host/gradients']), []);
  });

  it('hooks for each test are inside of `describe`, because they otherwise run for the tests of all files', () => {
    const tests = readdirSync('test', { recursive: true, encoding: 'utf8' }).filter((file) =>
      file.endsWith('.test.ts'),
    );
    const wrong = tests.filter((file) => /^(before|after)Each\(/m.test(readFileSync(join('test', file), 'utf8')));
    assert.deepEqual(wrong, []);
  });

  it('every file starts with a comment about its purpose', () => {
    const bare = sources.filter(({ text }) => !/^(#!.*\n)?(\/\*\*?\s|\/\/ ?\S)/.test(text)).map(({ path }) => path);
    assert.deepEqual(bare, []);
  });
});

function brokenImports({ path, text }: Source): string[] {
  const module = moduleOf(path);
  const cell = moduleRows.find(([name]) => name.replaceAll('`', '') === module)?.[2];
  if (module === undefined || cell === undefined) return [`${path} stands in no module of the table`];
  const permissions = permissionsOf(cell);
  return importsOf(text)
    .map((target) => resolved(path, target))
    .filter((target) => moduleOf(target) !== module && !permissions.some((allows) => allows(target)))
    .map((target) => `${path} imports ${target}`);
}

/** The innermost module that contains a file. */
function moduleOf(path: string): string | undefined {
  const around = modules.filter((module) => path.startsWith(`${module}/`));
  return around.sort((a, b) => b.length - a.length)[0];
}

function resolved(path: string, target: string): string {
  return target.startsWith('.') ? normalize(join(dirname(path), target)) : target;
}

/** Includes imports of types, because they are dependencies too. */
function importsOf(text: string): string[] {
  const forms = [
    /^(?:import|export)\b[^'";]*?\bfrom\s*['"]([^'"]+)['"]/gm,
    /^import\s*['"]([^'"]+)['"]/gm,
    /\bimport\s*\(\s*['"]([^'"]+)['"]/g,
  ];
  const code = withoutComments(text);
  return forms.flatMap((form) => [...code.matchAll(form)].map(([, target]) => target));
}

function permissionsOf(cell: string): Permission[] {
  return cell
    .split(/[,;]/)
    .map((item) => item.trim())
    .filter((item) => item !== 'nothing' && !item.endsWith('is a parameter'))
    .map(permissionOf);
}

/**
 * An entry in backticks is a module (`api` is short for `runtime/api`), a file, or all modules below a folder; other words are packages.
 */
function permissionOf(item: string): Permission {
  const inside = /^(?:any )?`(.+)`$/.exec(item)?.[1];
  if (inside !== undefined) {
    const module = [inside, `runtime/${inside}`].find((name) => modules.includes(name));
    if (module !== undefined) return (target) => moduleOf(target) === module;
    const folder = inside.replace(/\/\*$/, '');
    if (modules.some((name) => name.startsWith(`${folder}/`))) return (target) => target.startsWith(`${folder}/`);
    readFileSync(inside);
    return (target) => target === inside;
  }
  if (item === 'Node') return (target) => target.startsWith('node:');
  if (item === 'terminal libraries') {
    const packages = packageRows.filter(([, use]) => use === 'the terminal').flatMap(([names]) => names.split(', '));
    assert.ok(packages.length > 0);
    return (target) => packages.some((name) => isOfPackage(target, name));
  }
  // `vscode` only exists in the editor and is not a package.
  assert.ok(item === 'vscode' || item in dependencies, `\`${item}\` is no dependency of the product`);
  return (target) => isOfPackage(target, item);
}

const isOfPackage = (target: string, name: string): boolean => target === name || target.startsWith(`${name}/`);

function tableBelow(head: string): string[][] {
  const lines = page.slice(page.indexOf(head)).split('\n');
  assert.equal(lines[0], head);
  const rows = lines.slice(
    2,
    lines.findIndex((line) => !line.startsWith('|')),
  );
  return rows.map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

/** Sufficient for these sources: assumes that comments start outside of string literals. */
function withoutComments(text: string): string {
  return text.replace(/('(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`)|\/\*[\s\S]*?\*\/|\/\/[^\n]*/g, '$1');
}
