import assert from 'node:assert/strict';
import { drawCharts } from '../../../../cli/text-charts/draw-charts.ts';
import { lostTexCommands, withRawFormulas } from '../../../../language/syntax/tex-in-texts.ts';
import { TEX_COMMANDS } from '../../../../runtime/base/text/tex-commands.ts';
import { unicodeText } from '../../../../runtime/charts/drawing/text-spans.ts';
import { latexLabel } from '../../../../runtime/charts/files/latex-label.ts';
import { pdfText } from '../../../../runtime/charts/files/pdf-text.ts';
import { reportLatex } from '../../../../runtime/charts/index.ts';
import { reportOf } from '../../report/report-of.ts';

const tex = String.raw;

describe('formulas in LaTeX output', () => {
  it('are kept from the file on, with their packages', async () => {
    const [caption, title, first, second] = [
      tex`$\boldsymbol{x} \ne \mathbb{E}[f]$`,
      tex`$\tfrac{1}{n} \sum\limits_i \left\| \nabla f_i'(x^\star) \right\|^2$`,
      tex`$\sqrt[3]{\tau_{\max}}$`,
      tex`$\bm\theta \text{ at 5\%}$`,
    ];
    const report = await reportOf(
      'train quadratic([1]) with sgd(lr) for 1 steps',
      'vary lr = [0.1, 0.2]',
      `chart table(row: lr, value: loss, caption: "${caption}", title: "${title}", rowLabels: ["${first}", "${second}"])`,
    );
    for (const formula of [caption, title, first, second]) {
      assert.ok(reportLatex(report).includes(formula), formula);
      assert.doesNotMatch(unicodeText(formula), /[\\$]/);
    }
    assert.match(reportLatex(report), /usepackage\{booktabs, amsmath, amssymb, bm\}/);
  });

  it('become text unless they are allowed and complete', () => {
    const commands = tex`\input{a} \def\a{b} \text{\input{a}} ^^5cinput{a} \^^69nput \begin{a} a\\b`;
    const syntax = tex`a}{b {a x^a^b x^2' \frac{a} \left(a a\right) a\limits`;
    for (const formula of [...`${commands} ${syntax}`.split(' '), 'a\\'])
      assert.doesNotMatch(latexLabel(`$${formula}$`), /(?<!\\)\$|\^|\\(?!text)[a-z]/, formula);
    assert.equal(latexLabel('$5% & #$\b'), tex`$5\% \& \#$ `);
  });

  it('leave prices and escapes alone', () => {
    for (const text of [
      tex`$5\nor $6`,
      tex`5$\tor 6$`,
      tex`5$,\ne.g. 6$`,
      '5$/h or 6$/h',
      'a [$] or b [$]',
      tex`\\ref`,
    ]) {
      assert.equal(withRawFormulas(text), text);
      assert.deepEqual(lostTexCommands(`"${text}"`), []);
      assert.doesNotMatch(latexLabel(JSON.parse(`"${text}"`)), /(?<!\\)\$/);
    }
  });

  it('have a warning for each lost command', () => {
    const file = tex`"\ref{a} \cite{b} \tau $\tau$ $\beta \input{c}$" // "\ref"`;
    const marked = lostTexCommands(file).map(({ start, end }) => file.slice(start, end));
    assert.deepEqual(marked.sort(), [tex`$\beta \input{c}$`, '\\cite', '\\ref', '\\tau']);
  });

  it('leave no control character of an escape in other outputs', async () => {
    const { charts } = await reportOf(
      'train quadratic([1]) with sgd(0.1) for 2 steps',
      'measure trace(every: 1)',
      tex`chart line(x: step, y: loss, xTitle: "a\b", yTitle: "b\r")`,
    );
    assert.doesNotMatch(drawCharts(charts, { colors: false, width: 80 }), /[^\P{Cc}\n]/u);
    assert.deepEqual(pdfText('a\b'), pdfText('a '));
  });

  it('can also be drawn in a PDF', () => {
    for (const character of [...TEX_COMMANDS.values()].flatMap((one) => ('text' in one ? [...one.text] : [])))
      assert.equal(pdfText(character).operators.match(/[0-9a-f]{4}/g)?.length, 1, character);
  });
});
