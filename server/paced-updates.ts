/** Delays builds during fast typing. If the last build was quick, each change is built at once; otherwise the changes of a burst are built together. */
import { DocumentState, type LangiumDocuments, URI } from 'langium';
import { DefaultDocumentUpdateHandler, type LangiumSharedServices } from 'langium/lsp';
import {
  DidChangeWatchedFilesNotification,
  type DidChangeWatchedFilesParams,
  FileChangeType,
  type FileEvent,
} from 'vscode-languageserver';
import { documentsNaming } from '../language/data-files.ts';
import { faultLog, GuardedLock, type LogFault } from '../language/guarded-lock.ts';
import { ImportAwareDocumentBuilder } from '../language/incremental/workspace.ts';
import { importedUri } from '../language/semantics/names/imported-uri.ts';
import { isSynclineFile } from '../language/syncline-files.ts';
import { importsOf } from '../language/with-imports.ts';
import { CONFIG_NAME } from '../runtime/api/plugin.ts';
import { filesInNewFolder } from './files-in-new-folder.ts';

/** ms; builds up to this duration are not delayed. */
const AT_ONCE = 100;
/** ms; longest delay of a build. */
const LONGEST_WAIT = 200;

/**
 * The connection handles one message per turn of the event loop. After this many turns without a newer change, which take
 * a fraction of a millisecond, no further change is queued. A key causes fewer requests and cancellations than this.
 */
const QUIET_TURNS = 32;

type Cancel = () => void;

/** Browsers have no `setImmediate`, and their timers are too slow to count turns. */
function afterQueuedMessages(call: () => void): Cancel {
  const { setImmediate: defer } = globalThis as { setImmediate?: (next: () => void) => unknown };
  let left = defer ? QUIET_TURNS : 0;
  let isCancelled = false;
  const turn = (): void => {
    if (isCancelled) return;
    if (left-- > 0) defer?.(turn);
    else call();
  };
  queueMicrotask(turn);
  return () => {
    isCancelled = true;
  };
}

export type WatchFiles = (services: LangiumSharedServices, onChange: (change: FileEvent) => void) => void;

export class PacedUpdateHandler extends DefaultDocumentUpdateHandler {
  private readonly waiting = new Map<string, Cancel>();
  private lastBuild = 0;
  private started = 0;
  private readonly naming: (data: URI) => URI[];
  private readonly documents: LangiumDocuments;
  private readonly log: LogFault;
  private readonly services: LangiumSharedServices;

  /** `watch` reports changes of files that the editor does not watch. */
  constructor(services: LangiumSharedServices, watch?: WatchFiles) {
    super(services);
    this.services = services;
    this.log = faultLog(services);
    const builder = services.workspace.DocumentBuilder;
    const lock = services.workspace.WorkspaceLock;
    if (builder instanceof ImportAwareDocumentBuilder && lock instanceof GuardedLock) {
      lock.onRead = () => builder.pause.end();
      builder.isAwaited = () => lock.hasReads;
      builder.onWait = (uri) => {
        // After a build that failed, nothing else would build the text before the next key.
        if (this.waiting.has(uri.toString()) || !lock.isBuilding) this.buildNewest(uri.toString());
      };
    }
    this.naming = (data) => documentsNaming(services, data);
    this.documents = services.workspace.LangiumDocuments;
    watch?.(services, (change) => this.didChangeWatchedFiles({ changes: [change] }));
    services.workspace.DocumentBuilder.onUpdate(() => {
      this.started = performance.now();
    });
    services.workspace.DocumentBuilder.onBuildPhase(DocumentState.Validated, () => {
      this.lastBuild = performance.now() - this.started;
    });
  }

  override didChangeContent({ document }: { readonly document: { readonly uri: string } }): void {
    const uri = URI.parse(document.uri).toString();
    if (this.lastBuild < AT_ONCE) {
      this.buildNewest(uri);
      return;
    }
    const timer = setTimeout(() => this.buildNewest(uri), Math.min(LONGEST_WAIT, this.lastBuild / 2));
    this.waiting.get(uri)?.();
    this.waiting.set(uri, () => clearTimeout(timer));
  }

  /** Reads the file again, whose text in the editor may not have been saved. */
  didCloseDocument({ document }: { readonly document: { readonly uri: string } }): void {
    this.build(URI.parse(document.uri).toString());
  }

  /** Builds the pending changes at once, for requests that need the newest text, such as formatting right after the last key. */
  flush(): void {
    for (const uri of this.waiting.keys()) this.build(uri);
  }

  /** Clients may refuse to watch files, also if they said that they can. */
  protected override registerFileWatcher({ lsp }: LangiumSharedServices): void {
    lsp.Connection?.client
      .register(DidChangeWatchedFilesNotification.type, { watchers: this.getWatchers() })
      .catch((error) => this.log('the editor does not watch files', error));
  }

  /** Watches all files, since data files can have any name. */
  protected override getWatchers() {
    return [{ globPattern: '**/*' }];
  }

  /**
   * For a changed data file, rebuilds the documents that name it. Of several events of a file, only the last one counts: one that was changed and
   * deleted would otherwise be built again. Listeners get the events of all files.
   */
  override didChangeWatchedFiles(params: DidChangeWatchedFilesParams): void {
    const events = [...new Map(params.changes.map((event) => [event.uri, event])).values()];
    const isOurs = ({ uri, type }: FileEvent) =>
      isSynclineFile(uri) ||
      uri.endsWith(`/${CONFIG_NAME}`) ||
      // When a folder is deleted, there is no event for each of its files.
      (type === FileChangeType.Deleted && this.documents.getDocuments(URI.parse(uri)).length > 0);
    const naming = events.filter((event) => !isOurs(event)).flatMap(({ uri }) => this.naming(URI.parse(uri)));
    const appeared = events.filter((event) => !isOurs(event) && event.type === FileChangeType.Created);
    const affected = [...naming, ...this.awaiting(appeared.map(({ uri }) => `${URI.parse(uri)}/`))];
    if (affected.length > 0) this.fireDocumentUpdate(affected, []);
    for (const { uri } of appeared) void this.buildNewFolder(URI.parse(uri));
    this.onWatchedFilesChangeEmitter.fire({ changes: events });
    const ours = events.filter(isOurs);
    const urisOf = (areDeleted: boolean): URI[] =>
      ours.filter(({ type }) => (type === FileChangeType.Deleted) === areDeleted).map(({ uri }) => URI.parse(uri));
    if (ours.length > 0) this.fireDocumentUpdate(urisOf(false), urisOf(true));
  }

  private async buildNewFolder(uri: URI): Promise<void> {
    const files = await filesInNewFolder(this.services, uri);
    if (files.length > 0) this.fireDocumentUpdate(files, []);
  }

  /** Documents with a missing import in one of these folders. A folder that is moved into the workspace has no events for its files. */
  private awaiting(folders: readonly string[]): URI[] {
    if (folders.length === 0) return [];
    const isAwaited = (uri: URI | undefined): boolean =>
      uri !== undefined && !this.documents.hasDocument(uri) && folders.some((one) => String(uri).startsWith(one));
    return this.documents.all
      .filter((document) => importsOf(document).some((entry) => isAwaited(importedUri(entry, entry.file?.$refText))))
      .map(({ uri }) => uri)
      .toArray();
  }

  /** A server that is behind first takes in the queued changes, and so skips the obsolete versions of the text. */
  private buildNewest(uri: string): void {
    this.waiting.get(uri)?.();
    this.waiting.set(
      uri,
      afterQueuedMessages(() => this.build(uri)),
    );
  }

  private build(uri: string): void {
    this.waiting.get(uri)?.();
    this.waiting.delete(uri);
    this.fireDocumentUpdate([URI.parse(uri)], []);
  }
}
