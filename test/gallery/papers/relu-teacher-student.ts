/** Two-layer ReLU teacher and student: the paper's claims and our results. */
import { countOf, estimate } from '../format.ts';
import { confirmedBy, notAtOurSize, type Paper } from '../paper.ts';

export const reluTeacherStudent: Paper = {
  method: 'Two-layer ReLU teacher and student',
  example: 'relu-teacher-student',
  venue: 'ICML 2021',
  purpose: 'recovering neurons',
  templates: ['relu-network'],
  rule: { source: 'reconstruction', detail: 'from its invariances' },
  quoted: { width: ['found'], signs: ['found'], controls: ['found', 'meanAngle'] },
  figure: { experiment: 'width' },
  setting: 'A teacher with 3 neurons in 4 dimensions. A run recovers it if its error falls below 0.001.',
  claims(at) {
    const found = (experiment: string, students: number): string => countOf(at(experiment, 'found', { students }));
    const foundWith = (method: string): string => countOf(at('controls', 'found', { method }));
    const angleWith = (method: string): string => estimate(at('controls', 'meanAngle', { method }), 3);
    return [
      {
        claim: 'With regularization, enough neurons and norm-dependent steps, a student recovers its teacher.',
        isMain: true,
        paper: 'with high probability',
        ours: `${found('width', 12)} runs with 12 neurons, ${found('width', 3)} with 3`,
        experiments: ['width'],
        verdict: confirmedBy('mean(found) >= 0.9 where students >= 12'),
      },
      {
        claim: 'Control: more neurons also help if the initial signs suit the teacher.',
        paper: 'no value',
        ours: `${found('signs', 12)} runs with 12 neurons, ${found('signs', 3)} with 3`,
        experiments: ['signs'],
        verdict: confirmedBy('mean(found)[students: 12] > mean(found)[students: 3] significantly'),
      },
      {
        claim: 'Control: recovery needs the regularization.',
        paper: 'an assumption of the theorem',
        ours: `${foundWith('no penalty')} runs without it, ${foundWith('paper')} with it`,
        experiments: ['controls'],
        verdict: notAtOurSize('mean(found) >= 0.9'),
      },
      {
        claim: "Control: the regularization aligns the student's neurons with the teacher's.",
        paper: 'no value',
        ours: `mean angle in radians: ${angleWith('paper')} with it, ${angleWith('no penalty')} without`,
        experiments: ['controls'],
        verdict: confirmedBy('meanAngle[method: "paper"] < meanAngle[method: "no penalty"] significantly'),
      },
      {
        claim: 'Control: recovery needs norm-dependent steps.',
        paper: 'an assumption of the theorem',
        ours: `${foundWith('plain steps')} runs with plain steps, at a mean angle of ${angleWith('plain steps')}`,
        experiments: ['controls'],
        verdict: notAtOurSize('mean(found) >= 0.9'),
      },
    ];
  },
  limits: [
    'The theorem does not say that its assumptions are necessary. Our neurons start with equal inner and outer norms, where both kinds of steps nearly coincide. `invariance` shows that they differ for rescaled neurons.',
    'Signs explain most of the figure: they never change, and 3 random signs suit the teacher with a probability of only 3/8.',
    "The theorem's constants are not tested. The form of the step size is derived from its invariances.",
  ],
  checks: 'NumPy agrees with `signs`, and with the narrow student of `width`, within 2 standard errors.',
};
