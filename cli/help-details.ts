/** The text below the options of a command: wrapped like them for `--help`, and only a pointer for `-h`. */
import type { AddHelpTextContext } from 'commander';
import { wrapText } from './print/wrap-text.ts';

export type HelpDetails = (text: string) => (context: AddHelpTextContext) => string;

const DEFAULT_WIDTH = 100;

export const SHORT_HELP: HelpDetails = () => () => '\n`--help` adds details and examples.';

export const longHelp =
  (columns: number | undefined): HelpDetails =>
  (text) =>
  ({ command }) => {
    const width = command.configureHelp().helpWidth ?? columns ?? DEFAULT_WIDTH;
    // Indented lines are tables and examples, and a line that ends with a colon is their heading.
    return text.replace(/^\S.*(?<!:)$(?:\n\S.*(?<!:)$)*/gm, (paragraph) =>
      wrapText(paragraph.replaceAll('\n', ' '), width).join('\n'),
    );
  };
