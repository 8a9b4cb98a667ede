/** Its metric has a field `display` of its own. */
import { definePlugin, defineProblem } from 'syncline/plugin';

const bowl = defineProblem({
  name: 'bowl',
  summary: 'A test.',
  doc: 'A test.',
  cites: [],
  params: {},
  examples: ['bowl'],
  metrics: [{ name: 'loss', unit: '', fold: 'last', doc: 'The loss.', display: 'Training loss' }],
  facts: () => ({ dimension: 1, role: 'minimum', smoothness: 1, strongConvexity: 1, stiffness: 1, optimum: 0 }),
  build: () => ({
    dimension: 1,
    start: (x) => void x.fill(1),
    gradient: (x, out) => out.set(x),
    measure: ([x]) => ({ loss: x * x }),
  }),
});

export default definePlugin({ apiVersion: 1, kinds: [bowl] });
