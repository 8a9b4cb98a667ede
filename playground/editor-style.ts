/** Editor theme that uses the colour variables of the page instead of CodeMirror's light defaults. */
import { EditorView } from '@codemirror/view';

const surface = {
  color: 'var(--vscode-editorHoverWidget-foreground)',
  backgroundColor: 'var(--vscode-editorHoverWidget-background)',
  border: '1px solid var(--vscode-editorHoverWidget-border)',
};
const selection = { backgroundColor: 'var(--selection)' };

export const editorStyle = EditorView.theme({
  '&': { height: '100%', fontSize: '13px', color: 'inherit', backgroundColor: 'transparent' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--vscode-editor-font-family)', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--vscode-foreground)' },
  '.cm-cursor': { borderLeftColor: 'var(--vscode-foreground)' },
  '.cm-gutters': {
    color: 'var(--vscode-descriptionForeground)',
    backgroundColor: 'var(--vscode-editor-background)',
    border: 'none',
  },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'var(--line)' },
  '.cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': selection,
  '.cm-selectionMatch, &.cm-focused .cm-matchingBracket': selection,
  '.cm-panels': surface,
  '.cm-tooltip': { ...surface, borderRadius: '4px', maxWidth: 'min(560px, 95vw)' },
  '.cm-tooltip-hover, .cm-tooltip .cm-completionInfo': { maxHeight: '45vh', overflow: 'auto' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--vscode-editor-font-family)', maxWidth: '95vw' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    color: 'var(--vscode-foreground)',
    backgroundColor: 'var(--selection)',
  },
  '.cm-tooltip .cm-completionDetail': {
    color: 'var(--vscode-descriptionForeground)',
    fontFamily: 'var(--vscode-font-family)',
    fontStyle: 'normal',
  },
  '.cm-collapsedLines': { color: 'var(--vscode-descriptionForeground)', background: 'var(--line)' },
  // Many fonts lack the default character.
  '.cm-collapsedLines:before, .cm-collapsedLines:after': { content: 'none' },
  '.cm-faded': { opacity: '0.67' },
  '.cm-lintRange-hint': { backgroundImage: 'none' },
  '.cm-diagnostic': { padding: '4px 10px' },
  '.cm-diagnosticAction': {
    color: 'var(--vscode-button-foreground)',
    backgroundColor: 'var(--vscode-button-background)',
  },
  '.cm-lsp-documentation': { padding: '4px 10px', whiteSpace: 'normal' },
  '.cm-lsp-documentation pre': { whiteSpace: 'pre-wrap' },
  '.cm-lsp-documentation p, .cm-lsp-documentation ul': { margin: '6px 0' },
  '.cm-lsp-documentation ul': { paddingLeft: '20px' },
  '.cm-lsp-documentation a': { color: 'var(--vscode-textLink-foreground)' },
  '.cm-lsp-documentation code': { fontFamily: 'var(--vscode-editor-font-family)' },
});
