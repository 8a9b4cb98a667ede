/** The editor while a large data file is being read. */
import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { EmptyFileSystem, URI } from 'langium';
import { createConnection, StreamMessageReader, StreamMessageWriter } from 'vscode-languageserver/node';
import { documentsNaming } from '../../language/data-files.ts';
import { createSynclineServices } from '../../language/module.ts';
import { planDocument } from '../../language/plan-request.ts';
import { builtinCatalog } from '../../runtime/plugins/catalog.ts';

function editorServices() {
  const connection = createConnection(
    new StreamMessageReader(new PassThrough()),
    new StreamMessageWriter(new PassThrough()),
  );
  return createSynclineServices({ ...EmptyFileSystem, connection }, builtinCatalog);
}

describe('a data file that takes long to read', () => {
  it('does not hold up the check of its document, but the plan for a run', async () => {
    const services = editorServices();
    const { shared } = services;
    const { DocumentBuilder, FileSystemProvider, LangiumDocumentFactory, LangiumDocuments } = shared.workspace;
    const text = 'experiment e { train softmaxRegression(fromCsv("./slow.csv")) with sgd(0.1) for 1 steps }';
    const uri = URI.parse('file:///slow/main.syncline');
    let arrive: (table: string) => void = () => {};
    const table = new Promise<string>((resolve) => {
      arrive = resolve;
    });
    Object.assign(FileSystemProvider, { readFile: async ({ path }: URI) => (path === uri.path ? text : table) });
    void shared.workspace.ConfigurationProvider.initialized({});
    await shared.workspace.WorkspaceManager.initializeWorkspace([]);
    const document = LangiumDocumentFactory.fromString(text, uri);
    LangiumDocuments.addDocument(document);
    await DocumentBuilder.build([document], { validation: true });
    assert.deepEqual(document.diagnostics, []);
    const answer = planDocument(services, uri, builtinCatalog);
    arrive('a,b\n1,x\n2,y\n3,x\n');
    assert.match(JSON.stringify((await answer).planned), /1,x/);
  });

  it('is read again if it is a trace that changes meanwhile', async () => {
    const services = editorServices();
    const { shared } = services;
    const { DocumentBuilder, FileSystemProvider, LangiumDocumentFactory, LangiumDocuments } = shared.workspace;
    const text = 'experiment e { allreduce fromProfile("./trace.json") on switched(4, bandwidth: 1 GB/s) using ring }';
    const uri = URI.parse('file:///slow/main.syncline');
    const [trace] = builtinCatalog.find('workload', 'fromProfile')!.params.file.samples!;
    let arrive: (start: string) => void = () => {};
    const versions = [
      new Promise<string>((resolve) => {
        arrive = resolve;
      }),
      trace,
    ];
    Object.assign(FileSystemProvider, {
      readFile: async () => text,
      readBinary: async () => Buffer.from(String(await versions.shift())),
    });
    void shared.workspace.ConfigurationProvider.initialized({});
    await shared.workspace.WorkspaceManager.initializeWorkspace([]);
    const document = LangiumDocumentFactory.fromString(text, uri);
    LangiumDocuments.addDocument(document);
    await DocumentBuilder.build([document], { validation: true });
    assert.deepEqual(document.diagnostics, []);
    const answer = planDocument(services, uri, builtinCatalog);
    documentsNaming(shared, URI.parse('file:///slow/trace.json'));
    arrive(String(trace).slice(0, 100));
    assert.match(JSON.stringify((await answer).planned), /allReduce/);
  });
});
