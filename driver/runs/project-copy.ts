/**
 * A temporary view of the file system in which some files have stored texts. Everything beside them is a link to the
 * original, so that imports, Python modules and plugins find their data and packages by the usual relative paths.
 */
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { isInside } from '../../runtime/host/files/is-inside.ts';
import { statOf } from '../../runtime/host/files/plain-files.ts';
import { COPY_PREFIX } from '../../runtime/host/runs/copy-folder.ts';
import { readSource } from '../../runtime/host/runs/run-sources.ts';

export interface ProjectCopy {
  pathOf(original: string): string;
  originalOf(this: void, copied: string): string;
  /** First moves what the run has written in the copy to the project. */
  remove(): void;
}

/** `files` are texts by absolute path. If the disk has the same, the project itself is used. */
export function copyProject(root: string, files: ReadonlyMap<string, string>): ProjectCopy {
  if ([...files].every(([file, text]) => readSource(file) === text))
    return { pathOf: (file) => file, originalOf: (file) => file, remove() {} };
  const top = realpathSync(mkdtempSync(path.join(tmpdir(), COPY_PREFIX)));
  const drive = path.parse(root).root;
  const pathOf = (file: string): string => path.join(top, file.slice(path.parse(file).root.length));
  const folders = new Set<string>();
  // All texts are written before the first link exists, so none is written through a link.
  for (const [file, text] of files) {
    mkdirSync(path.dirname(pathOf(file)), { recursive: true });
    writeFileSync(pathOf(file), text);
    for (let folder = path.dirname(file); !folders.has(folder); folder = path.dirname(folder)) folders.add(folder);
  }
  for (const entry of [...folders].flatMap(entriesOf)) {
    if (entry === top || path.basename(entry) === '__pycache__' || statOf(pathOf(entry))) continue;
    try {
      // On Windows, a link to a file needs a privilege.
      if (process.platform !== 'win32' || statSync(entry).isDirectory()) symlinkSync(entry, pathOf(entry), 'junction');
      else if (isInside(root, entry)) copyFileSync(entry, pathOf(entry));
    } catch {
      // A run that needs the entry reports it as missing.
    }
  }
  const originalOf = (file: string): string =>
    isInside(top, file) ? path.join(drive, path.relative(top, file)) : file;
  const entries = (): string[] => [...folders].map(pathOf).flatMap(entriesOf);
  const stampOf = (entry: string): unknown => statOf(entry)?.isDirectory() || statOf(entry)?.mtimeMs;
  const stamps = new Map(entries().map((entry) => [entry, stampOf(entry)]));
  const isOutput = (entry: string): boolean =>
    stamps.get(entry) !== stampOf(entry) && !files.has(originalOf(entry)) && path.basename(entry) !== '__pycache__';
  return {
    pathOf,
    originalOf,
    remove() {
      for (const entry of entries().filter(isOutput)) cpSync(entry, originalOf(entry), { recursive: true });
      rmSync(top, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}

function entriesOf(folder: string): readonly string[] {
  try {
    return readdirSync(folder).map((name) => path.join(folder, name));
  } catch {
    return [];
  }
}
