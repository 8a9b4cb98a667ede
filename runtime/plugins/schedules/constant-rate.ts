/** A constant step size. */
import { defineSchedule } from '../../api/team.ts';

export const constantRate = defineSchedule({
  name: 'constantRate',
  summary: 'A constant learning rate. The default of optimizers.',
  doc: `Factor 1 at every step. This is the default of optimizers; name it in a sweep over schedules to include a constant step size. With
noise, the remaining squared distance to the optimum is then proportional to the step size.

**Validated** a run with it equals a run without a \`schedule\`.`,
  examples: ['constantRate'],
  build: () => () => 1,
});
