// Manages the service on Windows. The user's Run key starts a script at logon, and the script starts the supervisor.
// The script is needed because Windows gives Node a console window unless the program that starts it asks for a hidden
// one.
import { existsSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { win32 } from 'node:path';
import { stopPeer } from '../commands/stop.ts';
import type { Account } from './account.ts';
import { launch } from './desktop.ts';
import { clearFailure, readFailure } from './failure.ts';
import { dataNote, type Job } from './job.ts';
import { logFile } from './log-file.ts';
import type { Installation, Service } from './service.ts';
import { isSupervised, stopSupervisor } from './supervisor-pipe.ts';
import { readUnit, runTool, tryTool, writeUnit } from './tools.ts';

const RUN_VALUE = ['HKCU\\Software\\Microsoft\\Windows\\CurrentVersion\\Run', '/v', 'spotify-peer'];
/** Task Manager and Settings disable a startup app here, and leave its Run value in place. */
const APPROVAL_VALUE = [
  'HKCU\\Software\\Microsoft\\Windows\\CurrentVersion\\Explorer\\StartupApproved\\Run',
  '/v',
  'spotify-peer',
];
/** These flags turn off error dialogs, and choose JScript even if .js files belong to an editor. They must follow the
 *  file name, or Wine can't run the script. */
const SCRIPT_FLAGS = ['//B', '//E:JScript'];
const TOOLS = ['ffmpeg.exe', 'mpv.exe'];

/** Quotes one word of a command line. Backslashes are only special in front of a quote. */
const quoted = (word: string): string => `"${word.replaceAll(/(\\*)"/g, '$1$1\\"').replace(/(\\+)$/, '$1$1')}"`;

/** A string literal in plain ASCII, because Windows Script Host reads scripts in the local code page. */
const literal = (text: string): string =>
  JSON.stringify(text).replaceAll(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

export function logonScript({ command, data, args, path }: Job): string {
  // Only the folders with ffmpeg or mpv are passed on. The user's own PATH applies at logon, and the whole PATH might
  // not fit on a command line.
  const folders = path.split(';').filter((folder) => TOOLS.some((tool) => existsSync(win32.join(folder, tool))));
  const tools = folders.length > 0 ? [`--path=${folders.join(';')}`] : [];
  const line = [...command, 'service', 'run', `--data=${data}`, ...tools, '--', ...args].map(quoted).join(' ');
  return [
    `// ${dataNote(data)}`,
    'var shell = new ActiveXObject("WScript.Shell");',
    // Run expands %NAME% and has no escape for it, but it doesn't expand the result again.
    ...(/%.*%/.test(line)
      ? [
          `shell.Environment("Process")("SPOTIFY_PEER_COMMAND") = ${literal(line)};`,
          'shell.Run("%SPOTIFY_PEER_COMMAND%", 0, false);',
        ]
      : [`shell.Run(${literal(line)}, 0, false);`]),
    '',
  ].join('\r\n');
}

/** Recovers the words of the command line: finds the script's first string literal that begins with a quote, splits it
 *  into quoted words, and undoes `quoted`. */
export function commandInScript(script: string): string[] {
  const line = JSON.parse(/"\\"(?:\\["\\bfnrt]|\\u[\da-f]{4}|[^"\\\p{Cc}])*"/u.exec(script)?.[0] ?? '""') as string;
  return Array.from(line.matchAll(/"((?:\\.|[^"\\])*)"/gs), ([, word = '']) =>
    word.replaceAll(/(\\*)\1(?:\\(")|$)/g, '$1$2'),
  );
}

/** Reads back what `logonScript` wrote. */
export async function readJob({ file, data }: Installation): Promise<Omit<Job, 'command'>> {
  const words = commandInScript(await readFile(file, 'utf8'));
  const path = words.find((word) => word.startsWith('--path='))?.slice('--path='.length) ?? '';
  return { data, path, args: words.slice(words.indexOf('--') + 1) };
}

export function windowsService({ home }: Account): Service {
  const local = process.env.LOCALAPPDATA || win32.join(home, 'AppData', 'Local');
  const file = win32.join(local, 'spotify-peer', 'start-at-logon.js');
  const system = win32.join(process.env.SystemRoot || 'C:\\Windows', 'System32');
  const reg = win32.join(system, 'reg.exe');
  const wscript = win32.join(system, 'wscript.exe');
  return {
    kind: 'windows-logon',
    title: 'startup app spotify-peer',
    file,
    render: logonScript,
    find: () => readUnit(file, commandInScript),
    checkAccess: async () => undefined,
    async install(job) {
      await writeUnit(file, logonScript(job));
      await runTool(reg, 'add', ...RUN_VALUE, '/d', [quoted(wscript), quoted(file), ...SCRIPT_FLAGS].join(' '), '/f');
      await tryTool(reg, 'delete', ...APPROVAL_VALUE, '/f');
      return { file, data: job.data };
    },
    async uninstall() {
      await tryTool(reg, 'delete', ...RUN_VALUE, '/f');
      await rm(file, { force: true });
    },
    async start({ data }) {
      if (!(await isSupervised(data))) await clearFailure(data);
      await launch([wscript, file, ...SCRIPT_FLAGS]);
    },
    async stop({ data }) {
      // The peer is asked to stop first, because Windows has no SIGTERM and the supervisor could only kill it.
      if (await isSupervised(data)) await stopPeer(data);
      await stopSupervisor(data);
    },
    async activity({ data }) {
      const problem = await readFailure(data);
      return { running: problem === undefined && (await isSupervised(data)), problem };
    },
    startsAt: async () => ((await tryTool(reg, 'query', ...RUN_VALUE)) === undefined ? 'never' : 'login'),
    logs: ({ data }) => logFile(data),
  };
}
