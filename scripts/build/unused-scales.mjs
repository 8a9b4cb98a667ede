// Lets esbuild drop the scales of chart.js that the panel does not register. It would keep them, because it cannot tell
// that their static fields have no side effects.
import { readFileSync } from 'node:fs';

const SCALE_CLASS = /^class (RadialLinearScale|TimeSeriesScale) extends [\s\S]*?^\}/gm;

/** @type {import('esbuild').Plugin} */
export const unusedScales = {
  name: 'unused-scales',
  setup(build) {
    build.onLoad({ filter: /chart\.js[\\/]dist[\\/]chart\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(SCALE_CLASS, 'const $1 = /* @__PURE__ */ (() => $&)();'),
    }));
  },
};
