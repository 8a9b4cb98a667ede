/**
 * Runs the suite inside an extension host with `@vscode/test-electron`. Without an argument or VSCODE_EXECUTABLE, this
 * is code-server, started by a replacement for `code`; `download` downloads a desktop VS Code, and a path uses that
 * one. The bundles are those of `npm run build`.
 */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import * as path from 'node:path';
import { runTests } from '@vscode/test-electron';
import { createWorkspace } from './harness/workspace.ts';

const shim = path.resolve('test/vscode/harness/code-shim.mjs');
const executable = process.argv[2] ?? process.env.VSCODE_EXECUTABLE ?? shim;
const results = path.resolve('out/vscode.json');
const output = path.resolve('out/vscode.txt');

mkdirSync('out', { recursive: true });
for (const file of [results, output]) rmSync(file, { force: true });

const workspace = createWorkspace('plugins', 'networks', 'own-machine.syncline');
let code = 1;
try {
  code = await runTests({
    vscodeExecutablePath: executable === 'download' ? undefined : executable,
    version: process.env.VSCODE_VERSION ?? 'stable',
    // The second extension contains a plugin.
    extensionDevelopmentPath: ['.', 'test/vscode/second-extension'].map((folder) => path.resolve(folder)),
    extensionTestsPath: path.resolve('dist/test/index.cjs'),
    launchArgs: [workspace.folder, '--disable-extensions'],
    extensionTestsEnv: {
      SYNCLINE_RESULTS: results,
      SYNCLINE_OUTPUT: output,
      SYNCLINE_CACHE: 'off',
      // Halves the time to start a run.
      SYNCLINE_CODE_CACHE: path.resolve('out/compiled'),
    },
  });
} catch (error) {
  console.error(String(error));
} finally {
  workspace.remove();
}
if (existsSync(output)) process.stdout.write(readFileSync(output, 'utf8'));
// A suite that crashed before its summary has failed, whatever the exit code is.
process.exit(existsSync(results) ? code : 1);
