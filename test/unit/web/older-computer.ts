// What the web app says when a computer doesn't know a request.
import t from 'tap';
import { NOTHING_HERE } from '../../../peer/http/errors.ts';
import { webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage('api/client.ts', 'api/machines.ts', 'components/error-message.ts');

const MACHINES = [
  { id: 'a'.repeat(32), name: 'desk', url: 'http://10.0.0.2:770' },
  { id: 'b'.repeat(32), name: 'attic', url: 'http://10.0.0.2:7700' },
];

t.test('an unknown route or option names the computer to update, and is not taken for a deletion', async (t) => {
  const page = await openPage(t, () => Response.json({}));
  page.machines.value = MACHINES;
  const read = (body: object, status: number, url = 'http://10.0.0.2:7700/api/songs'): Promise<Error> =>
    page.readApiError(Object.defineProperty(Response.json(body, { status }), 'url', { value: url }));

  const option = { error: { code: 'BAD_USAGE', message: 'unknown parameter later' } };
  for (const error of [await read(NOTHING_HERE.body, 404), await read(option, 400)]) {
    t.match(page.errorMessage(error), /^attic runs an older version.*Update spotify-peer there/);
    t.notOk(page.isNotFound(error));
  }

  t.match(page.errorMessage(await read(option, 400, 'http://nas.local:7700/api/songs')), /^nas\.local runs/);
  t.ok(page.isNotFound(await read({ error: { code: 'NOT_FOUND', message: 'no song has this ID' } }, 404)));
});
