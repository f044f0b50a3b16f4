// Key files and settings.json, as editors and shells save them.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { closeNetwork, codeOf, type Network, networkFromText } from '../../../lib/crypto/network-key.ts';
import { networkFromKeyFile } from '../../../peer/core/startup/key-input.ts';
import { Settings } from '../../../peer/core/settings/settings.ts';

const PASSPHRASE = 'green kettle on the stove';
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

const ENCODINGS: Record<string, (text: string) => Buffer> = {
  'UTF-8 with a byte order mark': (text) => Buffer.from(`\ufeff${text}\r\n`),
  'UTF-16': (text) => utf16(`\ufeff${text}\r\n`),
  'UTF-16, big-endian': (text) => utf16(`\ufeff${text}\r\n`).swap16(),
  'UTF-16 without a byte order mark': (text) => utf16(text),
};

async function read(bytes: Buffer, current?: Network) {
  const warnings: string[] = [];
  const network = await networkFromKeyFile(bytes, { name: 'home', current, warn: (line) => warnings.push(line) });
  return { network, warnings };
}

/** How released versions read a key file. */
const asReleased = (bytes: Buffer) => networkFromText(bytes.toString().trim(), { name: 'home' });

t.test('a key file leads to the same network in every Unicode encoding', async (t) => {
  for (const text of [PASSPHRASE, codeOf(closeNetwork('cottage'))]) {
    const network = await networkFromText(text, { name: 'home' });
    for (const [name, encode] of Object.entries(ENCODINGS))
      t.same(await read(encode(text), network), { network, warnings: [] }, name);
  }
});

t.test('a house that runs on a misread key keeps it, with a warning', async (t) => {
  const file = utf16(`\ufeff${PASSPHRASE}\r\n`);
  const misread = await asReleased(file);
  const kept = await read(file, misread);
  t.same(kept.network, misread);
  t.match(kept.warnings, [/earlier version misread.*house show/]);
  const newcomer = await read(file);
  t.same(newcomer.network, await networkFromText(PASSPHRASE, { name: 'home' }));
  t.match(newcomer.warnings, [/UTF-16.*house show/], 'a new computer is told how to reach such a house');
});

t.test(
  'a passphrase that differs from what it looks like keeps its key, and the warning names the cause',
  async (t) => {
    const cases: [Buffer, RegExp][] = [
      [Buffer.from(PASSPHRASE.replace(' ', '\u00a0')), /no-break space \(U\+00A0\) at position 6/],
      [Buffer.from(PASSPHRASE.replace(' ', '\r\n')), /line break/],
      [Buffer.from(`${PASSPHRASE}\u200e`), /invisible character \(U\+200E\)/],
      [Buffer.from('grüner Kessel auf dem Herd', 'latin1'), /not UTF-8/],
    ];
    for (const [file, warning] of cases) {
      const { network, warnings } = await read(file);
      t.same(network, await asReleased(file));
      t.match(warnings, [warning]);
    }
    t.same(
      (await read(Buffer.from(codeOf(closeNetwork('home')).replaceAll('-', '\u00a0')))).warnings,
      [],
      'in a code, any space will do',
    );
  },
);

function open(t: Test, contents: string | Buffer) {
  const folder = t.testdir();
  writeFileSync(join(folder, 'settings.json'), contents);
  return { path: join(folder, 'settings.json'), opened: Settings.open(folder) };
}

t.test('settings.json opens in every Unicode encoding', async (t) => {
  for (const [name, encode] of Object.entries(ENCODINGS)) {
    t.equal(
      (await open(t, encode('{ "network": { "name": "cottage" }, "port": null }')).opened).network?.name,
      'cottage',
      name,
    );
  }
});

t.test('a mistake in settings.json is reported by file and field, and the file is left alone', async (t) => {
  const cases: [string, RegExp][] = [
    ['{ "network": {} }', /"network" has no "name"/],
    ['{ "network": "cottage" }', /"network" must be an object/],
    ['{ "network": { "name": "my home" } }', /"network.name" is not valid/],
    ['{ "start": { "folders": "/music" } }', /"start.folders" must be a list/],
    ['{ "start": { "cacheBytes": "10GB" } }', /"start.cacheBytes" must be a whole number/],
    ['{\n"start": { "folders": ["C:\\Music"] } }', /not valid JSON \(line 2\)/],
    ['{ "start": { "folders": ["~/usb", null] } }', /"start.folders" must be a list/],
    ['{ "start": { "folders": ["usb"] } }', /list of full paths/],
    ['null', /must be an object/],
    ['', /not valid JSON/],
  ];
  for (const [text, problem] of cases) {
    const { path, opened } = open(t, text);
    const error = await opened.catch((error) => error);
    t.match(error, { code: 'BAD_FILE', message: problem }, text);
    t.ok(error.message.startsWith(path));
    t.equal(readFileSync(path, 'utf8'), text);
  }
});
