/**
 * The protocol of `syncline mcp`, by the official SDK. It is a bundle of its own, because it is as large as the other
 * libraries of the command line together.
 */
import { fileURLToPath } from 'node:url';
import { Server } from '@modelcontextprotocol/sdk/server/index.js';
import { StdioServerTransport } from '@modelcontextprotocol/sdk/server/stdio.js';
import { CallToolRequestSchema, ErrorCode, ListToolsRequestSchema, McpError } from '@modelcontextprotocol/sdk/types.js';
import { TOOLS } from '../../runtime/report/assistant/tools.ts';
import type { AnswerTool } from './answer-tools.ts';

const INSTRUCTIONS = `Syncline simulates distributed training: all-reduce algorithms on networks, and optimizers on many workers. Read the page \`language\` with \`describe\` before you write a file. Then \`check\` it, and \`run\` it.`;

export interface ServeOptions {
  readonly version: string;
  /** Ends the server and its runs. */
  readonly interrupt: AbortSignal;
  /** Gets a function that asks the client for the folders which the user has opened. */
  readonly createTools: (opened: () => Promise<readonly string[]>) => AnswerTool;
  /** Whether an error is expected, so that its message is for the model. */
  readonly isExpected: (error: unknown) => boolean;
}

/** Resolves when the client has closed the connection, or at the interrupt. */
export async function serve({ version, interrupt, createTools, isExpected }: ServeOptions): Promise<void> {
  const server = new Server(
    { name: 'syncline', title: 'Syncline', version },
    { capabilities: { tools: {} }, instructions: INSTRUCTIONS },
  );
  const opened = async (): Promise<readonly string[]> => {
    if (!server.getClientCapabilities()?.roots) return [];
    // A client that announces roots and then sends none leaves the folders of the command line.
    const { roots } = await server.listRoots().catch(() => ({ roots: [] }));
    return roots.filter(({ uri }) => uri.startsWith('file:')).map(({ uri }) => fileURLToPath(uri));
  };
  const answer = createTools(opened);

  server.setRequestHandler(ListToolsRequestSchema, () => ({
    tools: TOOLS.map(({ name, title, description, parameters }) => ({
      name,
      title,
      description,
      inputSchema: { ...parameters, required: [...(parameters.required ?? [])] },
      // An experiment with `save` writes its weights.
      annotations: { readOnlyHint: name !== 'run', openWorldHint: false },
    })),
  }));
  server.setRequestHandler(CallToolRequestSchema, async ({ params }, { signal, sendNotification }) => {
    const tool = TOOLS.find(({ name }) => name === params.name);
    const text = (words: string, isError = false) => ({ content: [{ type: 'text' as const, text: words }], isError });
    if (!tool) throw new McpError(ErrorCode.InvalidParams, `there is no tool \`${params.name}\``);
    const progressToken = params._meta?.progressToken;
    const onProgress = (progress: number, total: number): void => {
      if (progressToken === undefined) return;
      void sendNotification({ method: 'notifications/progress', params: { progressToken, progress, total } });
    };
    try {
      return text(await answer(tool.name, params.arguments, { signal, onProgress }));
    } catch (error) {
      if (!isExpected(error)) throw error;
      return text((error as Error).message, true);
    }
  });

  const closed = new Promise<void>((resolve) => {
    server.onclose = resolve;
    process.stdin.once('end', resolve);
  });
  await server.connect(new StdioServerTransport());
  interrupt.addEventListener('abort', () => void server.close().finally(() => process.stdin.destroy()));
  await closed;
}
