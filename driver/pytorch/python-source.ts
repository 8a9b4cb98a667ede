/** Joins Python modules into one file: their imports are merged, and the rest of each module is copied unchanged. */
import { bracketed, comment } from './python-text.ts';

export interface Import {
  /** As written: `math`, `torch.distributed as dist` or `.layout`. */
  readonly module: string;
  /** Empty for `import module`. */
  readonly names: readonly string[];
  /** Whether it stands under `if TYPE_CHECKING`. */
  readonly isForTypes?: boolean;
}

export interface PythonSource {
  readonly doc: string;
  readonly imports: readonly Import[];
  readonly code: string;
}

/** The module must start with a docstring and its imports. */
export function parseSource(file: string): PythonSource {
  const text = file.replace(/\r\n/g, '\n');
  const docEnd = text.indexOf('"""', 3);
  const statement = /\s*(?:from (\S+) import (\([^)]*\)|.*)|import (.*)|if TYPE_CHECKING:|# ruff:.*)\n/y;
  const imports: Import[] = [];
  let end = docEnd + 3;
  statement.lastIndex = end;
  for (let found = statement.exec(text); found; found = statement.exec(text)) {
    const [line, from, listed = '', module] = found;
    const names = (listed.match(/\w+/g) ?? []).filter((name) => name !== 'TYPE_CHECKING');
    if (module || names.length > 0) imports.push({ module: from ?? module, names, isForTypes: line.startsWith(' ') });
    end = statement.lastIndex;
  }
  return { doc: text.slice(3, docEnd).trim(), imports, code: text.slice(end).trim() };
}

export const isRelative = ({ module }: Import): boolean => module.startsWith('.');

/** In the order of isort: the future, the standard library, and other packages. */
export function importBlock(imports: readonly Import[]): string {
  const sections: string[][] = [['from __future__ import annotations'], [], []];
  const add = (module: string, lines: string[]) => sections[module.includes('torch') ? 2 : 1].push(...lines);
  const modules = [...new Set(imports.map(({ module }) => module))].filter((one) => one !== '__future__').sort();
  for (const module of modules) {
    if (imports.some((one) => one.module === module && one.names.length === 0)) add(module, [`import ${module}`]);
  }
  for (const module of modules) {
    const names = [...new Set(imports.flatMap((one) => (one.module === module ? one.names : [])))].sort();
    const start = `from ${module} import `;
    const lines = bracketed(`${start}(`, names, ')');
    if (names.length > 0) add(module, lines.length > 1 ? lines : [start + names.join(', ')]);
  }
  return sections.flatMap((lines) => (lines.length > 0 ? [lines.join('\n')] : [])).join('\n\n');
}

/** A module as a part of a larger file. */
export const section = (name: string, { doc, code }: PythonSource): string =>
  `${comment(`---- ${name} ----\n${doc}`).join('\n')}\n\n\n${code}`;
