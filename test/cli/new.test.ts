import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { orList } from '../../language/semantics/issues.ts';
import { PLUGIN_TEMPLATES } from '../../runtime/host/plugins/starting-point.ts';
import templates from '../../templates/list.json' with { type: 'json' };
import { buildDeclarations } from '../bundles.ts';
import { HANG_LIMIT } from '../hang-limit.ts';
import { installPackage } from '../link-folder.ts';
import { inFolder } from './call-cli.ts';
import { IDEAS } from './paper-ideas.ts';

const names = PLUGIN_TEMPLATES.map(({ name: category }) => [
  category,
  `my${category[0].toUpperCase()}${category.slice(1)}`,
]);
const packageOf = (name: string) => `syncline-plugin-${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/**
 * A test file beside the packages: each example has no errors, runs with the plugin of its package, and keeps its
 * claims.
 */
const testOfExamples = (folder: string, kinds: readonly string[]): string => `
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { readImported } from ${JSON.stringify(path.resolve('driver/read-imported.ts'))};
import { createAnalyzer } from ${JSON.stringify(path.resolve('language/analyze.ts'))};
import { builtinCatalog, createCatalog } from ${JSON.stringify(path.resolve('runtime/plugins/catalog.ts'))};
import { assertClaims } from ${JSON.stringify(path.resolve('test/examples/assert-claims.ts'))};
${kinds.map((name) => `import ${name} from './${packageOf(name)}/src/${name}.ts';`).join('\n')}

const plugins = { ${kinds.join(', ')} };
const catalog = {
  ...createCatalog([...builtinCatalog.kinds, ...Object.values(plugins).flatMap(({ kinds }) => kinds)]),
  functions: Object.values(plugins).flatMap(({ functions = [] }) => functions),
};
const analyze = createAnalyzer(catalog, readImported);
const files = ${JSON.stringify(kinds.map((name) => path.join(folder, packageOf(name), `examples/${name}.syncline`)))};

describe('examples of new packages', () => {
  for (const file of files)
    it(file, async () => {
      const { issues, planned } = await analyze(readFileSync(file, 'utf8'), pathToFileURL(file).href);
      assert.ok(planned && planned.plan.experiments.length > 0, JSON.stringify(issues));
      assertClaims(planned, catalog);
    });
});
`;

describe('syncline new experiment', () => {
  it('writes files without errors, whose claims hold', () => {
    return inFolder({}, async ({ path: folder, call }) => {
      for (const { name, files } of templates) {
        const missing = files.filter((file) => !existsSync(path.join(folder, file)));
        const { code, stdout } = await call(['new', 'experiment', name]);
        assert.deepEqual([code, stdout], [0, `${missing.join('\n')}\n\nnext: syncline run ${files[0]}\n`]);
        assert.deepEqual(await call(['check', files[0]]), {
          code: 0,
          stdout: '',
          stderr: '1 file: 0 errors, 0 warnings\n',
        });
        // paper-ideas.test.ts runs these.
        if (name in IDEAS) continue;
        const tested = await call(['test', files[0]]);
        assert.equal(tested.code, 0, tested.stdout + tested.stderr);
      }
      assert.deepEqual(
        readdirSync(folder).sort(),
        readdirSync('templates')
          .filter((name) => !['list.json', 'plugin', 'pytorch'].includes(name))
          .sort(),
      );
    });
  });

  it('suggests a template for a typo, and lists no category of plugins', () =>
    inFolder({}, async ({ call }) => {
      const { code, stderr } = await call(['new', 'experiment', 'multitre']);
      assert.equal(code, 2);
      assert.match(stderr, /did you mean `multitree`\?\n$/);
      assert.doesNotMatch(stderr, /topology/);
    }));

  it('accepts another file name, and does not replace an existing log', () =>
    inFolder({ 'nccl-tests.txt': 'mine', 'old.syncline': '' }, async ({ path: folder, call }) => {
      const { stdout, stderr: note } = await call(['new', 'experiment', 'benchmark-log', 'a100']);
      assert.match(note, /^note: `nccl-tests.txt` already exists/);
      assert.equal(stdout, 'a100.syncline\n\nnext: syncline run a100.syncline\n');
      assert.equal(readFileSync(path.join(folder, 'nccl-tests.txt'), 'utf8'), 'mine');
      for (const [args, message] of [
        [['own-network', 'old.syncline'], '`old.syncline` already exists'],
        [['own-network', 'none/new'], 'there is no folder `none`'],
        [['topology', 'x'], `expected ${orList(templates.map(({ name }) => name))}, found \`topology\``],
      ] as const) {
        const { code, stderr } = await call(['new', 'experiment', ...args]);
        assert.deepEqual([code, stderr], [2, `error: ${message}\n`]);
      }
    }));
});

describe('syncline new plugin', () => {
  it('writes packages that are checked by TypeScript, satisfy the conformance rules, and whose examples keep their claims', () =>
    inFolder({}, async ({ path: folder, call }) => {
      for (const [category, name] of names) {
        const { code, stdout } = await call(['new', 'plugin', category, name]);
        assert.equal(code, 0);
        assert.match(
          stdout,
          new RegExp(
            `^${packageOf(name)}[\\\\/]package.json\\n[\\s\\S]*\\nnext: cd ${packageOf(name)} && npm install && npm test\\n$`,
          ),
        );
      }
      buildDeclarations();
      installPackage(folder);
      for (const [, name] of names) {
        const manifest = readFileSync(path.join(folder, packageOf(name), 'package.json'), 'utf8');
        assert.equal(JSON.parse(manifest).exports, `./dist/${name}.js`);
      }
      // As its author tests it. The command starts a process and two threads for each plugin and experiment, so the
      // examples of the others are tested without it.
      const [, one] = names[0];
      const example = `${packageOf(one)}/examples/${one}.syncline`;
      const tested = await call(['test', '--plugin', `./${packageOf(one)}/src/${one}.ts`, example]);
      assert.equal(tested.code, 0, tested.stdout + tested.stderr);
      assert.ok(tested.stdout.includes(example));
      // With the configuration of one of them.
      const config = { extends: `./${packageOf(one)}/test/tsconfig.json`, include: ['*/src', '*/test'] };
      writeFileSync(path.join(folder, 'tsconfig.json'), JSON.stringify(config));
      execFileSync(process.execPath, ['node_modules/typescript/bin/tsc', '-p', folder, '--preserveSymlinks'], {
        stdio: 'inherit',
      });
      const tests = names.map(([, name]) => path.join(folder, packageOf(name), `test/${name}.test.ts`));
      const examples = path.join(folder, 'examples.test.ts');
      writeFileSync(
        examples,
        testOfExamples(
          folder,
          names.map(([, name]) => name),
        ),
      );
      const mocha = ['node_modules/mocha/bin/mocha.js', '--reporter', 'dot', ...tests, examples];
      const { status, stdout } = spawnSync(process.execPath, mocha, {
        stdio: ['ignore', 'pipe', 'inherit'],
        encoding: 'utf8',
        timeout: HANG_LIMIT,
      });
      assert.equal(status, 0, stdout);
    }));

  it('refuses invalid names, and does not replace files', () =>
    inFolder({ 'syncline-plugin-star/mine.txt': '' }, async ({ path: folder, call }) => {
      for (const [args, message] of [
        [['topology', 'Star'], 'expected a name in camel case, such as `fatTree`, found `Star`'],
        [['topology', 'torus'], 'there is already a topology `torus`; give yours another name'],
        [['topology', 'star'], '`syncline-plugin-star` already exists'],
      ] as const) {
        const { code, stderr } = await call(['new', 'plugin', ...args]);
        assert.deepEqual([code, stderr], [2, `error: ${message}\n`]);
      }
      assert.equal((await call(['new', 'plugin', 'lateness', 'late'])).code, 2);
      assert.equal((await call(['new', 'plugin', 'topology'])).code, 2);
      assert.ok(!existsSync(path.join(folder, 'syncline-plugin-star/package.json')));
      rmSync(path.join(folder, 'syncline-plugin-star'), { recursive: true });
    }));
});
