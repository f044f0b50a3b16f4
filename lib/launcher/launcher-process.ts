// The launcher: a helper process that starts programs for a peer, relays their pipes, and ends when the peer does.
// spawn.ts explains why it is needed.
import { type ChildProcess, spawn } from 'node:child_process';
import type { Duplex } from 'node:stream';
import { codeOf, messageOf } from '../errors.ts';
import { type Message, type News, RelayedPipe } from './messages.ts';

const children = new Map<number, { child: ChildProcess; pipes: readonly (RelayedPipe | undefined)[] }>();
const ignore = (): void => undefined;

function relay(socket: Duplex, pipe: RelayedPipe): RelayedPipe {
  socket.on('error', ignore).on('close', () => pipe.end());
  pipe.on('error', ignore).on('close', () => socket.destroy());
  return pipe.pipe(socket).pipe(pipe, { end: false });
}

function start({ id, program, args, options }: Message & { kind: 'start' }): void {
  const send = (news: News): void => void process.send?.({ ...news, id }, ignore);
  const fail = (error: unknown): void => send({ kind: 'error', message: messageOf(error), code: codeOf(error) });

  try {
    const child = spawn(program, args, options).on('error', fail);
    if (child.pid === undefined) return;
    send({ kind: 'spawn', pid: child.pid });

    const pipes = child.stdio.map((socket, fd) =>
      socket ? relay(socket as Duplex, new RelayedPipe(fd, send)) : undefined,
    );
    children.set(id, { child, pipes });

    child.on('message', (message) => send({ kind: 'message', message }));
    child.on('exit', (code, signal) => send({ kind: 'exit', code, signal }));

    const ends = [child, ...pipes].map((part) => part && new Promise((resolve) => part.once('close', resolve)));
    void Promise.all(ends).then(() => children.delete(id));
  } catch (error) {
    fail(error);
  }
}

process.on('disconnect', () => process.exit());
process.on('message', (news: Message) => {
  const running = children.get(news.id);
  if (news.kind === 'start') start(news);
  else if (news.kind === 'kill') running?.child.kill(news.signal);
  else if (news.kind === 'message') running?.child.send(news.message, ignore);
  else if (news.kind === 'pipe') running?.pipes[news.fd]?.receive(news.news);
});
