// Compiles the vector kernels in runtime/base/vector/kernels/ to the few kilobytes of WebAssembly in runtime/base/vector/generated/module.ts:
// `node scripts/generate/compile-kernels.mjs`.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { installFolder } from '../setup/install-folder.mjs';

const SOURCES = readdirSync('runtime/base/vector/kernels')
  .filter((name) => name.endsWith('.ts'))
  .sort()
  .map((name) => `runtime/base/vector/kernels/${name}`);
const ENTRIES = SOURCES.filter((file) => !file.endsWith('/common.ts'));
const IMPORTED = 'runtime/base/vector/reserved.ts';
const OPTIONS = ['--enable', 'simd', '--importMemory', '-O3', '--noAssert', '--runtime', 'stub'];
const BYTES = 'out/products.wasm';

installFolder('tools/kernels');
const compiler = 'tools/kernels/node_modules/assemblyscript/bin/asc.js';
execFileSync(process.execPath, [compiler, ...ENTRIES, ...OPTIONS, '-o', BYTES], { stdio: 'inherit' });
const hash = createHash('sha256')
  .update(Buffer.concat([...SOURCES, IMPORTED].map((file) => readFileSync(file))))
  .digest('hex');
const lines = readFileSync(BYTES)
  .toString('base64')
  .match(/.{1,120}/g);
writeFileSync(
  'runtime/base/vector/generated/module.ts',
  `/** The vector kernels as WebAssembly, in base64. Written by scripts/generate/compile-kernels.mjs from runtime/base/vector/kernels. */

/** SHA-256 of the sources, one after the other. */
export const SOURCE_HASH = '${hash}';

export const MODULE = \`
${lines.join('\n')}
\`;
`,
);
