// What the documents say against what the code does.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import t from 'tap';
import { GROUP_BASE, GROUP_PORT, groupAddress } from '../../../discovery/group.ts';
import { CHALLENGE_PADDING_BYTES, NONCE_BYTES } from '../../../lib/protocol/boot-messages.ts';
import { decode } from '../../../lib/codec.ts';
import { RELEASE_REASONS } from '../../../lib/protocol/coordination-messages.ts';
import { type BootId, type EpochId, type NetworkId, type PeerId, randomEpochId, randomId } from '../../../lib/ids.ts';
import { IMPORT_FILE_BYTES_MAX } from '../../../lib/limits.ts';
import { isUserData, kindOf, OWNED_KINDS, QUIET_KINDS } from '../../../lib/protocol/kinds.ts';
import { encodeMessage, heardName, type Message } from '../../../lib/protocol/messages.ts';
import { ROLES } from '../../../lib/protocol/roles.ts';
import { PAYLOAD_BYTES_MAX, SEAL_BYTES } from '../../../lib/crypto/seal.ts';
import { COPIES_SETTING } from '../../../lib/protocol/setting.ts';
import { EXIT_CODES } from '../../../peer/doctor/finding-ids.ts';
import { REGISTERS } from '../../../peer/user-data/kinds.ts';
import { PEER_PORT_DEFAULT } from '../../../peer/transport/ports.ts';
import { BODY_BYTES_MAX, FRAME } from '../../../peer/transport/stream/frame.ts';
import { PROTOCOL_VERSION } from '../../../peer/transport/stream/hello.ts';
import { COMMITS } from '../../fixtures/released.ts';
import { NO_OFFER, NO_PULSE } from '../../sim/pulse.ts';

function findRoot(folder = import.meta.dirname): string {
  return existsSync(join(folder, 'package.json')) && existsSync(join(folder, 'docs')) ? folder : findRoot(dirname(folder));
}
const root = findRoot();
/** Git may check files out with CRLF line endings on Windows. */
const read = (path: string): string => readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n');
const LAYERS = ['bin', 'peer', 'discovery', 'storage', 'lib'];
const filesIn = (folder: string, ending: string): string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(ending))
    .map((name) => join(folder, name).replaceAll(sep, '/'));
const sources = LAYERS.flatMap((layer) => filesIn(layer, '.ts')).map((path) => ({ path, text: read(path) }));

const protocol = read('docs/internals/PROTOCOL.md');
const consistency = read('docs/internals/CONSISTENCY.md');
const architecture = read('docs/internals/ARCHITECTURE.md');
/** Wherever lines end. */
const protocolSays = (text: string): boolean => protocol.replace(/\s+/g, ' ').includes(text);

/** The text under a heading, up to the next of its rank. */
function section(text: string, heading: string): string {
  const from = text.indexOf(`\n## ${heading}\n`);
  if (from < 0) throw new Error(`no section ${heading}`);
  const to = text.indexOf('\n## ', from + 1);
  return text.slice(from, to < 0 ? undefined : to);
}

/** Rows of the tables whose first heading is `first`, without heads and rules. */
function rowsOf(text: string, first: string): string[][] {
  const rows: string[][] = [];
  let inside = false;
  for (const line of text.split('\n')) {
    const cells = line.startsWith('|') ? line.split('|').slice(1, -1).map((cell) => cell.trim()) : undefined;
    if (cells === undefined) inside = false;
    else if (cells[0] === first) inside = true;
    else if (inside && !/^-+$/.test(cells[0] as string)) rows.push(cells);
  }
  return rows;
}

t.test('every message has the number and the number of elements that PROTOCOL.md says', async (t) => {
  const peer = randomId<PeerId>();
  const epoch: EpochId = randomEpochId();
  const nonce = new Uint8Array(NONCE_BYTES);
  const operation = { origin: peer, epoch, seq: 1, lamport: 1, key: 'key', value: null };
  const examples: { readonly [Kind in Message['kind']]: Extract<Message, { kind: Kind }> } = {
    beat: { kind: 'beat', port: 1, periodMs: 1_000, lamport: 1, root: new Uint8Array(8), head: { epoch, seq: 1 }, heard: [heardName(peer)], asks: false, network: randomId<NetworkId>(), user: true, pulse: NO_PULSE, offer: NO_OFFER, activeForMs: 0 },
    goodbye: { kind: 'goodbye' },
    ping: { kind: 'ping', nonce: 1 },
    pong: { kind: 'pong', nonce: 1 },
    operations: { kind: 'operations', network: randomId<NetworkId>(), operations: [operation] },
    challenge: { kind: 'challenge', nonce, padding: new Uint8Array(CHALLENGE_PADDING_BYTES) },
    proof: { kind: 'proof', nonce, counter: 1, publicKey: new Uint8Array(32), signature: new Uint8Array(64) },
    pulse: { kind: 'pulse', pulse: NO_PULSE },
    election: { kind: 'election', rank: 0, term: 1 },
    answer: { kind: 'answer', candidate: peer, higher: peer },
    coordinator: { kind: 'coordinator', term: 1 },
    suspect: { kind: 'suspect', coordinator: peer, term: 1 },
    promised: { kind: 'promised', term: 1 },
    grant: { kind: 'grant', role: 'users', term: 1, number: 1, boot: randomId<BootId>(), echo: 1 },
    revoke: { kind: 'revoke', role: 'users', term: 1 },
    release: { kind: 'release', role: 'users', term: 1, number: 1, why: 'leaving' },
    relay: { kind: 'relay', peer },
    relayed: { kind: 'relayed', peer, boot: randomId<BootId>() },
    died: { kind: 'died', peer, boot: randomId<BootId>() },
    probe: { kind: 'probe', run: 1, number: 1, answer: 'members', padding: nonce },
    probed: { kind: 'probed', run: 1, number: 1, answer: 'members', heard: 1, padding: nonce },
  };
  const documented = rowsOf(section(protocol, 'Datagrams'), 'type').map(([type, kind, rest]) => {
    // Commas inside of brackets part no elements.
    const elements = (rest as string).replace(/\[[^\]]*\]/g, 'list').split(',').filter((element) => element.trim() !== '');
    return [kind, Number(type), elements.length];
  });
  const coded = Object.values(examples).map((message) => {
    const tuple = decode(encodeMessage(message), { bytesMax: PAYLOAD_BYTES_MAX, code: 'BAD_MESSAGE' }) as unknown[];
    return [message.kind, tuple[0], tuple.length - 1];
  });
  t.same(documented, coded);
});

t.test('roles and reasons have the numbers that PROTOCOL.md says, and peers the version and addresses', async (t) => {
  t.ok(protocolSays(`${ROLES.map((role, i) => `${i} \`${role}\``).join(', ')}.`));
  t.ok(protocolSays(`\`why\` in a release: ${RELEASE_REASONS.map((reason, i) => `${i} ${reason}`).join(', ')}.`));
  t.ok(protocolSays(`Datagrams and hellos carry version ${PROTOCOL_VERSION}.`));
  for (const [name, what] of [['members', 'group `members`'], ['catalog', 'group `catalog`']] as const) {
    t.ok(protocolSays(`| ${what} | ${groupAddress(GROUP_BASE, name)}, UDP ${GROUP_PORT},`), name);
  }
  t.ok(protocolSays(`| unicast | UDP ${PEER_PORT_DEFAULT},`));
});

t.test('every frame type has the number that PROTOCOL.md says', async (t) => {
  const rows = rowsOf(section(protocol, 'Streams'), 'type').map(([type, name]) => [name, Number(type)]);
  t.same(rows, Object.entries(FRAME));
  t.ok(protocolSays(`a body at most ${BODY_BYTES_MAX};`));
});

t.test('the layout of sealed datagrams adds up to what the code says', async (t) => {
  const rows = rowsOf(section(protocol, 'Datagrams'), 'offset').map(([offset, bytes]) => [offset, bytes]);
  let at = 0;
  for (const [offset, bytes] of rows) {
    t.equal(offset, at === SEAL_BYTES - 16 && bytes === '16' ? `${at} + n` : String(at));
    if (bytes !== 'n') at += Number(bytes);
  }
  t.equal(at, SEAL_BYTES);
  t.ok(protocolSays(`A payload is at most ${PAYLOAD_BYTES_MAX} bytes`));
});

t.test('every method that a peer answers, and no other, is a request of PROTOCOL.md', async (t) => {
  const documented = rowsOf(section(protocol, 'Requests'), 'method').map(([method]) => (method as string).replaceAll('`', ''));
  const named = sources.flatMap(({ path, text }) => {
    if (!path.startsWith('peer')) return [];
    return [...text.matchAll(/^(?:export )?const [A-Z_]+_METHOD = '([^']+)'/gm), ...text.matchAll(/^ {2}'?([a-z.-]+)'?: \{\s+audience: '(?:house|connected)'/gm), ...text.matchAll(/^ *handle\('(sync\.\w+)',/gm)].map((match) => match[1] as string);
  });
  t.same([...documented].sort(), [...new Set(named)].sort());
});

t.test('every section of the database is in ARCHITECTURE.md, and no other', async (t) => {
  const documented = rowsOf(section(architecture, 'On disk'), 'Level section').map(([name]) => (name as string).replaceAll('`', ''));
  const named = sources.flatMap(({ text }) => [...text.matchAll(/\bsection\([\w.#]+, ['`]([^'`]+)['`]\)/g)].map((match) => (match[1] as string).replace(/@\$\{\w+\}$/, '@<network>')));
  t.ok(named.length > 0);
  t.same([...documented].sort(), [...new Set(named)].sort());
});

t.test('`npm run bench` runs every benchmark that RESULTS.md or TESTING.md names', async (t) => {
  const pages = read('bench/RESULTS.md') + read('docs/internals/TESTING.md');
  const named = [...pages.matchAll(/node bench\/([\w/-]+)\.ts/g)].map(([, path]) => path);
  t.ok(named.length > 10);
  t.strictSame(named.filter((path) => !read('scripts/bench.mjs').includes(`'${path}',`)), []);
});

t.test('the nginx configuration accepts the largest import', async (t) => {
  const [, mebibytes] = /client_max_body_size (\d+)m;/.exec(read('docs/guide/reverse-proxy.md')) ?? [];
  t.ok(Number(mebibytes) * 2 ** 20 >= IMPORT_FILE_BYTES_MAX);
});

/** Up to the first id in it. */
const registerKeys = rowsOf(section(protocol, 'Registers'), 'key').map(([key]) => (key as string).replaceAll('`', '').replace(/<.*/, ''));

t.test('every register key that is written or read is in PROTOCOL.md', async (t) => {
  const documented = registerKeys;
  const named = sources.flatMap(({ text }) => [...text.matchAll(/[`'](\w+\/)(?:\$\{(?:song|payload|peer|self|id)\}|')/g)].map((match) => match[1] as string));
  // timers and texts that are signed
  const declared = sources.flatMap(({ text }) => [...text.matchAll(/defineKey\(\s*'([\w/-]+)'/g)].map((match) => `${match[1]}/`));
  const registers = named.filter((key) => !['acknowledge/', 'keep/', 'spotify-peer/'].includes(key) && !REGISTERS.has(key.slice(0, -1)));
  t.ok(registers.length > 0);
  t.same([...new Set(registers)].filter((key) => !documented.includes(key)), []);
  t.same(declared.filter((key) => !REGISTERS.has(kindOf(key)) && !documented.some((known) => known.startsWith(key))), []);
  const isNamed = (key: string): boolean => declared.includes(key) || sources.some(({ text }) => (key.endsWith('/') ? [`'${key}`, `\`${key}`] : [`'${key}'`]).some((literal) => text.includes(literal)));
  for (const key of documented) t.ok(isNamed(key), `${key} is in the code`);
});

t.test('every kind of register is in CONSISTENCY.md, and no other', async (t) => {
  const documented = rowsOf(section(consistency, 'Each kind of data'), 'kind').flatMap(([cell]) => [...(cell as string).matchAll(/`([\w-]+)`/g)].map(([, kind]) => kind as string));
  t.same([...documented].sort(), [...new Set([...REGISTERS.keys(), ...OWNED_KINDS, ...QUIET_KINDS, kindOf(COPIES_SETTING)])].sort());
});

t.test('the kinds that PROTOCOL.md calls owned are those that a program may drop', async (t) => {
  const [, list] = /((?:`\w+`(?:, | and )?)+) are \*owned\*/.exec(protocol) ?? [];
  const documented = [...(list as string).matchAll(/\w+(?=`)/g)].map(([kind]) => kind);
  t.same([...documented].sort(), [...new Set(registerKeys.filter((key) => !isUserData(key)).map(kindOf))].sort());
});

t.test('every error code that the documents name is one', async (t) => {
  const codes = new Set([...read('lib/errors.ts').matchAll(/^ {2}\| '([A-Z_]+)'/gm)].map((match) => match[1] as string));
  const constants = new Set(sources.flatMap(({ text }) => [...text.matchAll(/^(?:export )?const ([A-Z_\d]+)\b/gm)].map((match) => match[1] as string)));
  let named = 0;
  for (const document of ['docs/internals/PROTOCOL.md', 'docs/internals/ROLES.md', 'docs/internals/CONSISTENCY.md', 'docs/internals/SECURITY.md', 'docs/internals/ARCHITECTURE.md']) {
    for (const [word] of read(document).matchAll(/(?<![\w-])(?!TLS_|SPOTIFY_)[A-Z]{2,}(?:_[A-Z\d]+)+(?![\w-])/g)) {
      if (constants.has(word)) continue;
      named += 1;
      t.ok(codes.has(word), `${document}: ${word}`);
    }
  }
  t.ok(named > 0);
});

const documents = [...readdirSync(root).filter((name) => name.endsWith('.md')), ...filesIn('docs', '.md'), ...filesIn('test', '.md'), ...filesIn('bench', '.md')];

/** As GitHub makes anchors of headings. */
const anchorOf = (heading: string): string => heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '').trim().replaceAll(' ', '-');
const withoutCode = (text: string): string => text.replace(/^```[\s\S]*?^```/gm, '').replace(/^ {4}.*$/gm, '');
const anchorsOf = (path: string): string[] => [...withoutCode(read(path)).matchAll(/^#+ (.+)$/gm)].map((match) => anchorOf(match[1] as string));

t.test('the table of releases lists those that are tested and this one, and no other page names their commits', async (t) => {
  const page = 'docs/reference/releases.md';
  const { version } = JSON.parse(read('package.json')) as { readonly version: string };
  const rows = rowsOf(read(page), 'Release').map(([release, commit]) => [release, commit?.replaceAll('`', '')]);
  t.strictSame(rows, Object.entries({ ...COMMITS, ...(!(version in COMMITS) && { [version]: '' }) }));
  t.strictSame(documents.filter((path) => Object.values(COMMITS).some((commit) => read(path).includes(commit))), [page]);
});

t.test('every finding of doctor is listed with its exit code, and no other is there', async (t) => {
  const rows = rowsOf(read('docs/reference/doctor.md'), 'Finding').map(([id, code]) => [id?.replaceAll('`', ''), Number(code)]);
  t.strictSame(rows, Object.entries(EXIT_CODES).toSorted(([, a], [, b]) => a - b));
});

t.test('every link inside of the documents leads somewhere', async (t) => {
  let links = 0;
  for (const document of documents) {
    for (const [, target] of withoutCode(read(document)).matchAll(/\]\(([^)\s]+)\)/g)) {
      if (/^[a-z]+:/.test(target as string)) continue;
      links += 1;
      const [path, anchor] = (target as string).split('#') as [string, string?];
      const file = path === '' ? document : join(dirname(document), path);
      if (!existsSync(join(root, file))) t.fail(`${document}: ${target}`);
      else if (anchor !== undefined && !anchorsOf(file).includes(anchor)) t.fail(`${document}: no heading for ${target}`);
    }
  }
  t.ok(links > 20);
});

t.test('the packed documents link only to packed files', async (t) => {
  const { files } = JSON.parse(read('package.json')) as { readonly files: readonly string[] };
  const isPacked = (path: string): boolean =>
    ['README.md', 'LICENSE', ...files].some((entry) => join(path, sep).startsWith(join(entry, sep)));
  const targets = documents.filter(isPacked).flatMap((document) => {
    const links = [...withoutCode(read(document)).matchAll(/\]\((?![a-z]+:)([^)#\s]+)/g)];
    // The README is also the repository's front page, where it links each mechanism to its source.
    const isSource = (path: string): boolean => document === 'README.md' && path.endsWith('.ts');
    return links.map(([, path = '']) => join(dirname(document), path)).filter((path) => !isSource(path));
  });
  t.ok(targets.length > 20);
  t.strictSame(targets.filter((path) => !isPacked(path)), []);
});

t.test('the index links to every page', async (t) => {
  const index = read('docs/README.md');
  const pages = filesIn('docs', '.md').map((path) => path.slice('docs/'.length));
  t.strictSame(pages.filter((page) => !index.includes(`](${page})`)), ['README.md']);
});

t.test('every file that the documents name exists', async (t) => {
  let named = 0;
  for (const document of documents) {
    for (const [, path] of read(document).matchAll(/`((?:bin|peer|discovery|storage|lib|web|test|bench|scripts|docs)\/[\w./-]+\.(?:ts|js|mjs|md))`/g)) {
      named += 1;
      t.ok(existsSync(join(root, path as string)), `${document}: ${path}`);
    }
  }
  t.ok(named > 30);
});
