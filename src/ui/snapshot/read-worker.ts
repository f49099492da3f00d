// The raw text of a snapshot exists only in this worker, which ends after one result.
import { decodeText } from '../../lib/decode-text.ts';
import type { JsonObject } from '../../lib/json.ts';
import { readSnapshot, SnapshotError } from '../../snapshot/read.ts';

export type ReadRequest = readonly (readonly [path: string, content: Blob])[];
export type ReadMessage = { readonly share: number } | { readonly topology: JsonObject } | { readonly problem: string };

const send = (message: ReadMessage): void => postMessage(message);

async function read(request: ReadRequest): Promise<void> {
  try {
    const files: [string, string][] = [];
    for (const [path, content] of request) files.push([path, decodeText(new Uint8Array(await content.arrayBuffer()))]);
    send({ topology: await readSnapshot(Object.fromEntries(files), (share) => send({ share })) });
  } catch (error) {
    if (error instanceof SnapshotError) send({ problem: error.message });
    else reportError(error);
  }
}

addEventListener('message', ({ data }: MessageEvent<ReadRequest>) => void read(data));
