/** The texts of all built-in kinds that are also written in the language, as one file. */

import { readFileSync } from 'node:fs';
import { headsOf } from '../../runtime/bodies/written-heads.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';

const EXAMPLES = headsOf(readFileSync('examples/written-methods.syncline', 'utf8'));

/** The text of `svgd` is the equivariant method; the plain one is an example. */
export const WRITTEN_KINDS = [
  ...builtinCatalog.kinds.flatMap(({ written }) => written ?? []),
  EXAMPLES.find(({ name }) => name === 'steinParticles')?.declaration,
].join('\n');
