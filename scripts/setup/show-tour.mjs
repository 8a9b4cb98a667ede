// Prints the source and the results of each experiment of the tour, with the built command line.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { TOUR } from './tour-file.mjs';

/** An experiment with the declarations and comments above it. */
const PART = /.*?^experiment (\w+).*?^\}/gms;

const source = readFileSync(TOUR, 'utf8').replace(/^\/\*\*.*?\*\//s, '');
for (const [text, name] of source.matchAll(PART)) {
  console.log(`\n${text.trim().replace(/^(?=.)/gm, '    ')}\n`);
  const command = ['dist/cli.cjs', 'run', TOUR, name, '--format', 'charts'];
  const { status, stderr } = spawnSync(process.execPath, command, { stdio: ['ignore', 'inherit', 'pipe'] });
  if (status !== 0) {
    process.stderr.write(stderr);
    process.exit(status ?? 1);
  }
}
console.log(`\nBoth experiments are in ${TOUR}. To change and run them in VS Code: npm run editor`);
