/** The groups and the order of the commands in `syncline --help` and in the reference. */
import { type Command, Help, type HelpConfiguration } from 'commander';

const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Write and run:': ['new', 'check', 'format', 'run', 'test', 'list', 'describe'],
  'Understand and use results:': ['explain', 'schedule', 'runs', 'report', 'weights', 'predictions', 'export'],
  'Plan and diagnose real trainings:': ['plan-training', 'import', 'diagnose'],
  'Run on a cluster:': ['submit', 'merge'],
  'Set up and connect other tools:': ['trust', 'cache', 'completion', 'plan', 'mcp', 'dap', 'help'],
};

const ORDER = Object.values(GROUPS).flat();

/** Commander would list groups and commands in the order of their declarations. */
export const GROUPED_HELP: HelpConfiguration = {
  visibleCommands: (parent) =>
    new Help().visibleCommands(parent).sort((a, b) => ORDER.indexOf(a.name()) - ORDER.indexOf(b.name())),
  // With their arguments, the names would leave too little room for descriptions in 80 columns.
  subcommandTerm: (command) => command.name(),
  groupItems: (_, visible, groupOf) => new Help().groupItems(visible, visible, groupOf),
};

export function assignGroups(program: Command): void {
  for (const command of new Help().visibleCommands(program)) {
    const heading = Object.keys(GROUPS).find((key) => GROUPS[key].includes(command.name()));
    if (heading) command.helpGroup(heading);
  }
}
