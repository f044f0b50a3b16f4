// The thread that watches the folders of one share for gated-watch.ts.
import { parentPort } from 'node:worker_threads';
import { FolderWatch } from './folder-watch.ts';

export interface WatchRequest {
  readonly kind: 'add' | 'delete';
  readonly path: string;
}

export type WatchNews =
  | { readonly kind: 'ready' }
  | { readonly kind: 'added'; readonly path: string }
  | { readonly kind: 'changed'; readonly path: string; readonly moved: string | undefined }
  | { readonly kind: 'failed'; readonly code: string };

const send = (news: WatchNews): void => parentPort?.postMessage(news);

const watch = new FolderWatch({
  recursive: false,
  onEvent: (path, moved) => send({ kind: 'changed', path, moved }),
  onOverflow() {},
  onFailure: (code) => send({ kind: 'failed', code }),
});

parentPort?.on('message', ({ kind, path }: WatchRequest) => {
  if (kind === 'delete') return watch.delete(path);
  watch.add({ path, isTreeTop: false });
  send({ kind: 'added', path });
});
send({ kind: 'ready' });
