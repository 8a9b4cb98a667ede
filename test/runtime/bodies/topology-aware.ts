/** The declarations of `examples/topology-aware.syncline`. */
import { readFileSync } from 'node:fs';

const TEXT = readFileSync('examples/topology-aware.syncline', 'utf8');

export const MULTI_TREE = TEXT.slice(TEXT.indexOf('fn last'), TEXT.indexOf('topology torus16')).trim();

export const declared = (name: string): string => TEXT.match(new RegExp(`^\\w+ ${name}\\(.*?^\\}\\n`, 'ms'))?.[0] ?? '';
