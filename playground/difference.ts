/** Shows a dialog with the lines that changed since the run. */
import { unifiedMergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import { EditorView, lineNumbers } from '@codemirror/view';
import { editorStyle } from './editor-style.ts';
import { synclineColours, synclineLanguage } from './highlight.ts';

export function showDifference(then: string, now: string): void {
  const dialog = document.createElement('dialog');
  dialog.className = 'difference';
  const title = 'Changed since the run';
  dialog.setAttribute('aria-label', title);
  const heading = document.createElement('h2');
  heading.textContent = title;
  const close = document.createElement('button');
  close.type = 'button';
  close.textContent = 'Close';
  close.addEventListener('click', () => dialog.close());
  dialog.append(heading, close);
  document.body.append(dialog);
  dialog.showModal();
  const view = new EditorView({
    parent: dialog,
    state: EditorState.create({
      doc: now,
      extensions: [
        ...[lineNumbers(), synclineLanguage, synclineColours, editorStyle, EditorView.lineWrapping],
        ...[EditorState.readOnly.of(true), EditorView.editable.of(false)],
        unifiedMergeView({ original: then, mergeControls: false, collapseUnchanged: { margin: 3, minSize: 6 } }),
      ],
    }),
  });
  dialog.addEventListener('close', () => {
    view.destroy();
    dialog.remove();
  });
}
