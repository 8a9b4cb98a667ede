import assert from 'node:assert/strict';
import type { ChangesMessage } from '../../../client/messages.ts';
import { answerChanges, type ChangeEditor } from '../../../client/panel/answer-changes.ts';
import type { ChangeOffer, ChangeQuestion } from '../../../runtime/api/change-request.ts';

const MESSAGE: ChangesMessage = {
  type: 'changes',
  nth: 1,
  action: 'apply',
  seenNote: '',
  axes: {},
  trainingId: '',
  ownSeeds: { seed: 0, repeat: 1 },
  changes: [{ edits: [] }],
};
const APPLY: ChangeOffer = { action: 'apply', edits: [], note: '', preview: '' };

/** What happens in an editor whose language server makes this offer. */
async function eventsOf(offer: ChangeOffer, editor: Partial<ChangeEditor> = {}): Promise<string> {
  const events: string[] = [];
  await answerChanges(MESSAGE, {
    uri: '',
    experiment: 'e',
    isCurrent: true,
    text: () => 'text',
    async ask<Answer>(_: string, { text }: ChangeQuestion) {
      events.push(`ask ${text}`);
      return [offer] as Answer;
    },
    reveal: () => events.push('reveal'),
    edit: () => events.push('edit') > 0,
    run: () => events.push('run'),
    ...editor,
  });
  return events.join(', ');
}

describe('applying a change', () => {
  it('edits nothing if the user has not seen its side effects', async () => {
    assert.equal(await eventsOf({ ...APPLY, note: 'Adds 1 point.' }), 'ask text');
  });

  it('asks again if the text has changed meanwhile', async () => {
    const texts = ['old'];
    assert.equal(await eventsOf(APPLY, { text: () => texts.pop() ?? 'new' }), 'ask old, ask new, edit, run');
  });

  it('runs nothing after a refused edit', async () => {
    assert.equal(await eventsOf(APPLY, { edit: () => false }), 'ask text');
  });

  it('runs a point that only the edited file has', async () => {
    assert.equal(await eventsOf({ action: 'open', axes: {}, note: '' }, { isCurrent: false }), 'ask text, run');
  });
});
