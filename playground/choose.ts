/** A modal list of choices with descriptions. */

export interface Choice {
  readonly name: string;
  readonly summary: string;
  /** The heading above consecutive choices that share it. */
  readonly subject?: string;
}

/** `undefined` if the dialog is closed without a choice. */
export function choose<T extends Choice>(title: string, choices: readonly T[]): Promise<T | undefined> {
  const dialog = document.createElement('dialog');
  dialog.className = 'choose';
  const heading = document.createElement('h2');
  heading.textContent = title;
  dialog.setAttribute('aria-label', title);
  let chosen: T | undefined;
  const entries = choices.flatMap((choice, i): HTMLElement[] => {
    const button = document.createElement('button');
    button.type = 'button';
    const name = document.createElement('strong');
    name.textContent = choice.name;
    const summary = document.createElement('span');
    summary.textContent = choice.summary.replaceAll('`', '');
    button.append(name, summary);
    button.addEventListener('click', () => {
      chosen = choice;
      dialog.close();
    });
    if (!choice.subject || choice.subject === choices[i - 1]?.subject) return [button];
    const subject = document.createElement('h3');
    subject.textContent = choice.subject;
    return [subject, button];
  });
  dialog.append(heading, ...entries);
  // Clicks on the backdrop have the dialog itself as target.
  dialog.addEventListener('click', ({ target }) => {
    if (target === dialog) dialog.close();
  });
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(chosen);
    });
  });
}
