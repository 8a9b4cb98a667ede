/** Which planted mistakes the tests of **Add a Test** show, and which correct methods fail them: `npm run bench -- added-tests`. */
import { addTest, methodsOfExamples, runAdded, type Subject } from '../authoring/added-tests.ts';
import { CORRECT_METHODS, SILENT_MISTAKES } from '../authoring/planted-formulas.ts';

async function report(title: string, subjects: readonly (Subject & { readonly name: string })[]): Promise<void> {
  const tally = { pass: 0, fail: 0, refused: 0 };
  console.log(`\n${title}`);
  for (const subject of subjects) {
    const answer = await addTest(subject);
    if ('refusal' in answer) {
      tally.refused++;
      console.log(`  refused ${subject.name}: ${answer.refusal}`);
      continue;
    }
    const { failed, issues } = await runAdded(subject, answer.text);
    const outcome = failed.length > 0 ? 'fail' : 'pass';
    tally[outcome]++;
    console.log([`  ${outcome} ${subject.name}`, ...issues, ...failed].join('\n      '));
  }
  console.log(`${title}: ${tally.pass} pass, ${tally.fail} fail, ${tally.refused} refused`);
}

await report('silent mistakes, with properties and a built-in method', SILENT_MISTAKES);
await report('the same methods without mistakes', CORRECT_METHODS);
await report('methods of the examples, laws only', methodsOfExamples());
