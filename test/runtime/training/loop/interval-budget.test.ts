/** `until ... every` with a budget of time that ends between two averages. */
import { reportsOfText } from '../../../language/semantics/functions/reports-of-text.ts';

describe('a target with an interval and a budget of time', () => {
  // The loss is about 0.99 ^ (2 * steps) / 2, which is below 0.01 from step 195 on.
  it('is tested at the last average that fits', () =>
    reportsOfText(`experiment e {
      train quadratic([1, 3]) with localSgd(lr: 0.01, period: 7) across workers(4, computeTime: 1 ms)
        until loss < 0.01 every 150 steps within budget * 1 ms
      vary budget = [196, 198, 250]
      expect steps == 7 * (budget div 7)
      expect wallClock == steps * 1 ms within 0.001%
    }`));
});
