/** Conformance rules of every problem in the catalog, with the values of its own examples. */
import type { ProblemDescriptor } from '../../runtime/api/problem.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';
import { problemRules } from '../../runtime/sdk/testing/problem-rules.ts';
import { sample } from '../size.ts';

/** Problems that need Python are tested in `test/torch`. */
const problems = builtinCatalog.kinds.filter(
  (kind): kind is ProblemDescriptor => kind.category === 'problem' && !kind.params.file?.isTorch,
);

for (const kind of sample(problems, 4)) {
  describe(`problem ${kind.name}`, () => {
    for (const { title, check } of problemRules(kind)) it(title, check);
  });
}
