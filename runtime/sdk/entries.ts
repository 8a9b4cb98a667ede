/**
 * The modules that plugins import. A process gives plugins these objects and not the files of the package, so that they
 * share classes, caches and the memory of the vector kernels with the built-in kinds.
 */

import * as base from '../base/index.ts';
import * as charts from '../charts/index.ts';
import * as collectives from '../collectives/index.ts';
import * as engines from '../engines/index.ts';
import * as nccl from '../nccl/index.ts';
import * as networks from '../networks/index.ts';
import * as training from '../training/index.ts';
import * as workloads from '../workloads/index.ts';
import * as checkedGradientMethod from './checked-gradient-method.ts';
import * as plugin from './plugin.ts';

/** The subjects are also in `exports` of `package.json`, from which the build takes them. */
export const ENTRIES: Readonly<Record<string, object>> = {
  'syncline/plugin': plugin,
  'syncline/plugin/base': base,
  'syncline/plugin/networks': networks,
  'syncline/plugin/collectives': collectives,
  'syncline/plugin/workloads': workloads,
  'syncline/plugin/training': { ...training, ...checkedGradientMethod },
  'syncline/plugin/charts': charts,
  'syncline/plugin/engines': engines,
  'syncline/plugin/nccl': nccl,
};
