/** The environment variables that the code of a plugin reads, on which its results depend like on its files. */
import { sha256 } from '../cache/sha256.ts';

/** `process.env.NAME` and `process.env['NAME']`, but no method such as `process.env.hasOwnProperty(...)`. */
const NAMED = /\bprocess\s*\??\.\s*env\s*(?:\??\.\s*(\w+)\b(?!\s*\()|(?:\?\.)?\[\s*['"`](\w+)['"`]\s*\])/g;
/** Any other way to the environment, such as `process.env[name]` or `const { env } = process`. */
const UNNAMED =
  /\bprocess\s*\??\.\s*env\b|\bprocess\s*\[|=\s*(?:global(?:This)?\.)?process\b(?!\s*\??[.(])|['"`](?:node:)?process['"`]/;

/** Shells change these by themselves. */
const OF_SHELL = ['_', 'OLDPWD', 'SHLVL'];

/** Hashes of the values, by a name such as `process.env.OFFSET`; `process.env` if the text does not name its variables. */
export function variablesReadBy(text: string): Readonly<Record<string, string>> {
  const hashOf = (value: unknown): string => sha256(JSON.stringify([value]));
  const names = [...text.matchAll(NAMED)].map((match) => match[1] ?? match[2]);
  const hashes = Object.fromEntries(names.map((name) => [`process.env.${name}`, hashOf(process.env[name])]));
  if (!UNNAMED.test(text.replace(NAMED, ''))) return hashes;
  const all = Object.entries(process.env).filter(([name]) => !OF_SHELL.includes(name));
  return { ...hashes, 'process.env': hashOf(all.sort(([a], [b]) => (a < b ? -1 : 1))) };
}
