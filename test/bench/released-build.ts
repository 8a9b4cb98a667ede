/** Builds a released commit of Syncline once, into `out/released`, so that benchmarks can measure it in turn with the working tree. */
import { execSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** The folder of its bundles; `undefined` if it cannot be built, as in a clone without history. */
export function releasedBuild(commit: string): string | undefined {
  const folder = path.resolve('out/released', commit);
  const marker = path.join(folder, 'built');
  if (existsSync(marker)) return path.join(folder, 'dist');
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  try {
    execSync(`git archive --output="${path.join(folder, 'source.tar')}" ${commit}`, { stdio: 'pipe' });
    for (const step of ['tar -xf source.tar', 'npm ci --ignore-scripts', 'npm run build -- --minify'])
      execSync(step, { cwd: folder, stdio: 'pipe' });
  } catch (error) {
    console.log(`${commit} is skipped, because it cannot be built: ${(error as Error).message}`);
    return undefined;
  }
  writeFileSync(marker, '');
  return path.join(folder, 'dist');
}
