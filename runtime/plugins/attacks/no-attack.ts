/** No attack: all workers are honest. */
import { defineAttack } from '../../api/team.ts';

export const noAttack = defineAttack({
  name: 'noAttack',
  summary: 'All workers are honest. The default of `workers`.',
  doc: `All workers send the gradients of their own samples. This is the default of \`workers\`; name it in a sweep over attacks to include a run
without an attack.

**Validated** a run with it equals a run without an \`attack\`.`,
  examples: ['noAttack'],
  changes: 'nothing',
  onDevice: 'build',
  build: () => ({ state: {} }),
});
