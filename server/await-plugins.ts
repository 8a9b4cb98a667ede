/**
 * Delays the first check of a workspace until its plugins are loaded, at most 1.5 s: their kinds could not be checked. When a slower
 * plugin is loaded, the files are checked again.
 */
import { setTimeout } from 'node:timers/promises';
import { DefaultWorkspaceManager, type LangiumDocument } from 'langium';
import type { LangiumSharedServices } from 'langium/lsp';
import type { WorkspaceFolder } from 'vscode-languageserver';
import type { WorkspacePlugins } from './workspace-plugins.ts';

/** ms */
const LONGEST_WAIT = 1500;

export class PluginAwareWorkspace extends DefaultWorkspaceManager {
  private readonly plugins: Pick<WorkspacePlugins, 'settled'>;
  private readonly started: () => void;

  /** `started` is called when the first check begins; later changes of kinds need a new check. */
  constructor(services: LangiumSharedServices, plugins: Pick<WorkspacePlugins, 'settled'>, started: () => void) {
    super(services);
    this.plugins = plugins;
    this.started = started;
  }

  protected override async performStartup(folders: WorkspaceFolder[]): Promise<LangiumDocument[]> {
    const documents = await super.performStartup(folders);
    const uris = documents.map(({ uri }) => uri.toString());
    await Promise.race([this.plugins.settled(uris), setTimeout(LONGEST_WAIT, undefined, { ref: false })]);
    this.started();
    return documents;
  }
}
