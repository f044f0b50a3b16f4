// What is left of a station's addresses on a backup disk.
import t from 'tap';
import { redactAddress, redactStation } from '../../../peer/user-data/stations/station-secrets.ts';
import { stationIdOf } from '../../../peer/user-data/stations/station.ts';

const HOST = 'https://radio.example:8000';

t.test('ordinary addresses are kept', async (t) => {
  for (const rest of ['/', '/;', '/groovesalad-128-mp3', '/listen.pls?sid=1', '/proxy/jazz?mp=/stream&type=.mp3'])
    t.equal(redactAddress(HOST + rest), HOST + rest);
});

t.test('only the possible secrets are replaced', async (t) => {
  for (const [pattern, secret] of [
    ['/jazz?sid=1&pw=*', 'otter'],
    ['/jazz?*', 'otter=='],
    ['/jazz?sid=*', 'a81f'],
    ['/*/jazz.mp3', '0123456789abcdef'],
    ['/token/*/jazz', 'otter'],
    ['/*', ';jsessionid=otter'],
    ['/live/*/*/12.ts', 'otter'],
  ] as const)
    t.equal(redactAddress(HOST + pattern.replaceAll('*', secret)), HOST + pattern.replaceAll('*', 'REDACTED'));
});

t.test("the id, the home page and an imported station's name don't depend on the secret", async (t) => {
  const [first, second] = ['otter', 'heron'].map((secret) => {
    const url = `${HOST}/key/${secret}`;
    return redactStation({ id: stationIdOf(url), url, name: url.slice('https://'.length), homePage: url });
  });
  t.strictSame(first, second);
});
