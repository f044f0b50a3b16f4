// Drives a stock Firefox through Marionette, its built-in WebDriver server. Each message is `LENGTH:JSON`.
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { Running } from '../../lab/running.ts';
import { installed } from '../../lab/world.ts';
import { type Driver, type Engine, PAGE_LOAD } from './engine.ts';

const PORT = 2828;
const PROGRAM = ['firefox-esr', 'firefox'].find(installed);
/** The journeys have no internet, so Firefox's own services would only use up time. */
const PREFERENCES = {
  'network.dns.disabled': true,
  'dom.ipc.processPrelaunch.enabled': false,
  'ui.prefersReducedMotion': 1,
};

type Reply = readonly [type: 1, id: number, error: { readonly message: string } | null, result: unknown];

async function* messagesOf(socket: Socket): AsyncGenerator<unknown> {
  let unread = Buffer.alloc(0);
  for await (const bytes of socket) {
    unread = Buffer.concat([unread, bytes]);
    for (let colon = unread.indexOf(':'); colon > 0; colon = unread.indexOf(':')) {
      const end = colon + 1 + Number(unread.toString('utf8', 0, colon));
      if (unread.length < end) break;
      yield JSON.parse(unread.toString('utf8', colon + 1, end));
      unread = unread.subarray(end);
    }
  }
  throw new Error('Firefox closed the connection');
}

async function start(folder: string, env: NodeJS.ProcessEnv): Promise<Driver> {
  const lines = Object.entries(PREFERENCES).map(([name, value]) => `user_pref("${name}", ${value});`);
  await writeFile(join(folder, 'user.js'), lines.join('\n'));
  const firefox = new Running({
    what: 'Firefox',
    command: [PROGRAM as string, '--headless', '--marionette', '--no-remote', '--profile', folder],
    env,
    logFile: join(folder, 'firefox.log'),
  });
  await firefox.line((line) => line.includes(`Listening on port ${PORT}`), { what: 'port' });
  const socket = connect(PORT, '127.0.0.1');
  await once(socket, 'connect');
  const messages = messagesOf(socket);
  // The first message is a greeting.
  await messages.next();

  /** Only one command may be under way at a time. */
  async function send(command: string, parameters: object = {}): Promise<any> {
    const message = JSON.stringify([0, 0, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(message)}:${message}`);
    const [, , error, result] = (await messages.next()).value as Reply;
    if (error) throw new Error(`${command}: ${error.message}`);
    return result;
  }

  await send('NewSession', PAGE_LOAD);
  return {
    go: (url) => send('Navigate', { url }),
    evaluate: async (script, args) => (await send('ExecuteScript', { script, args })).value,
    perform: (source) => send('PerformActions', { actions: [source] }),
    async replaceTab() {
      const { handle } = await send('NewWindow', { type: 'tab' });
      await send('CloseWindow');
      await send('SwitchToWindow', { handle });
    },
    async quit() {
      socket.destroy();
      await firefox.kill('SIGKILL');
    },
  };
}

export const firefox: Engine = {
  name: 'firefox',
  skip: PROGRAM === undefined && 'the journeys in Firefox need it installed (apt-get install firefox-esr)',
  isIphone: false,
  start,
};
