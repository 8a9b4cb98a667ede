import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { signatureOf } from '../../../../language/docs/describe.ts';
import { builtinCatalog } from '../../../../runtime/plugins/catalog.ts';
import { inFolder } from '../../../cli/call-cli.ts';

const fileWith = (call: string, lines = ''): string => `
let busy = 1.5
${lines}
experiment one {
  allreduce ${call} on ring(4, bandwidth: 16 GB/s) using ring
}
`;
const SIZES = 'transformer(2, 48, 12, 0, 50257, 1024';

async function errorsOf(text: string): Promise<string> {
  let found = '';
  await inFolder({ 'a.syncline': text }, async ({ call }) => {
    found = (await call(['check', 'a.syncline'])).stdout;
  });
  return found;
}

describe('arguments without names', () => {
  it('are accepted in both released orders of `transformer`', async () => {
    const orders = [
      `${SIZES}, systolic(units: 16), fp16)`,
      `${SIZES}, systolic, fp16, 2, 1.5)`,
      `${SIZES}, 2, 1.5, systolic(units: 16), fp16)`,
      `${SIZES}, 2, busy, systolic)`,
      `${SIZES}, max(1, 2))`,
    ];
    for (const call of orders) assert.equal(await errorsOf(fileWith(call)), '', call);
    const declared = `fn mine(experts: count) = ${SIZES}, experts, 1.5, systolic)`;
    assert.match(await errorsOf(fileWith(`${SIZES}, 2, fp16)`)), /there is no name `fp16`/);
    assert.equal(await errorsOf(fileWith('mine(2)', declared)), '', declared);
    const varied = fileWith(`${SIZES}, unit)`);
    for (const values of ['[2, 4]', '[systolic, throughput(312 TFLOP/s)]'])
      assert.equal(await errorsOf(varied.replace('\n}', `\n  vary unit = ${values}\n}`)), '', values);
  });

  it('have the order of version 0.1.0 for every kind, with new parameters behind it', () => {
    const released: Record<string, string> = JSON.parse(
      readFileSync('test/released/f1900d1/results/signatures.json', 'utf8'),
    );
    const namesIn = (signature: string): string[] =>
      [...signature.matchAll(/(?<=[(,] ?)(\w+)(?=(?:\.{3}|\?)?:)/g)].map(([name]) => name);
    for (const [kind, signature] of Object.entries(released)) {
      const [category, name] = kind.split('/');
      const now = builtinCatalog.find(category as never, name);
      assert.ok(now, kind);
      const before = namesIn(signature);
      assert.ok(before.length > 0 || signature.endsWith('()'), signature);
      assert.deepEqual(namesIn(signatureOf(now)).slice(0, before.length), before, kind);
    }
  });
});
