// Decoding an imported file that arrives in pieces.
import t from 'tap';
import { textIn } from '../../../peer/features/imports/readers/source.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';

const PIECE_BYTES = 1_000;

async function read(bytes: Uint8Array): Promise<string> {
  async function* pieces(): AsyncGenerator<Buffer> {
    for (let at = 0; at < bytes.length; at += PIECE_BYTES) yield Buffer.from(bytes.subarray(at, at + PIECE_BYTES));
  }
  let text = '';
  for await (const piece of textIn({ name: 'songs.csv', bytes: pieces })) text += piece;
  return text;
}

const PLAIN_ROWS = 'Blue Hour,Nora Feld\n'.repeat(100);
const TABLE = [
  'Title,Artist\nRain,Paweł\n',
  'Książę i żaba,Paweł\nŻycie jest snem,Paweł\nGdzieś za rzeką,Paweł\nŚnieżna noc,Paweł\n',
  'Sun,Paweł',
].join(PLAIN_ROWS);

t.test('one code page holds for a whole table, also for rows that are too short to tell', async (t) => {
  t.equal(await read(encodeText(TABLE, 'windows-1250')), TABLE);
});

t.test('a table in Unicode loses no character between its pieces', async (t) => {
  t.equal(await read(Buffer.from(`\ufeff${TABLE}`)), TABLE);
  t.equal(await read(Buffer.from(`\ufeff${TABLE}`, 'utf16le')), TABLE);
});
