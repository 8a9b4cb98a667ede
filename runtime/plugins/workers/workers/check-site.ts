/** Checks that a worker which is a site of many ranks has a model and its division. */
import type { BoundKind } from '../../../api/descriptor.ts';
import type { Finding } from '../../../api/issue.ts';
import type { ComputeTime } from './compute-times.ts';

export interface Site {
  readonly site?: BoundKind;
  readonly division?: BoundKind;
  readonly gradient: number | BoundKind;
  readonly computeTime: ComputeTime;
}

const CODE = 'workers/site';

export function checkSite({ site, division, gradient, computeTime }: Site): readonly Finding[] {
  if (!site) {
    if (!division) return [];
    const message = '`division` is the parallel layout within a `site`, but no `site` is given';
    return [
      {
        code: CODE,
        message,
        hint: 'add the cluster that each worker represents, such as `site: h100(nodes: 8)`',
        param: 'division',
      },
    ];
  }
  if (typeof gradient === 'number') {
    const message = `the site \`${site.label}\` needs a language model to train, but \`gradient\` does not name a model`;
    const addArgument = gradient === 0 ? { addArgument: { name: 'gradient', text: 'llama3_8b' } } : {};
    return [
      { code: CODE, message, hint: 'add the model, such as `gradient: llama3_8b`', param: 'site', ...addArgument },
    ];
  }
  if (!division) {
    const message = `the site \`${site.label}\` needs a parallel layout for \`${gradient.label}\`, found no \`division\``;
    const hint = 'add a layout, such as `division: parallel(zero: 3)`';
    return [{ code: CODE, message, hint, param: 'site', addArgument: { name: 'division', text: 'parallel(zero: 3)' } }];
  }
  if (computeTime === 0) return [];
  const message = '`computeTime` overrides the step time that would be simulated for `site`';
  return [{ code: CODE, severity: 'warning', message, hint: 'remove one of them', param: 'computeTime' }];
}
