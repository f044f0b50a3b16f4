// Reads device descriptions, including the sloppy and the hostile ones.
import t from 'tap';
import { type Description, readDescription } from '../../../../peer/speakers/upnp/description.ts';
import { DEVICE_NAME_CHARACTERS_MAX } from '../../../../lib/limits.ts';

const SOURCE = {
  udn: 'uuid:a',
  location: 'http://192.0.2.5:8080/dev/d.xml',
  host: '192.0.2.5',
  localHost: '192.0.2.1',
};

const device = ({ udn = 'uuid:a', name = 'Amplifier', url = 'control', version = 1 } = {}): string =>
  `<device><friendlyName>${name}</friendlyName><UDN>${udn}</UDN><serviceList><service>
    <serviceType>urn:schemas-upnp-org:service:AVTransport:${version}</serviceType><controlURL>${url}</controlURL>
  </service></serviceList></device>`;

const read = (body: string, prolog = ''): Promise<Description> =>
  readDescription(SOURCE, `${prolog}<root>${body}</root>`);

t.test('URLs are relative to URLBase, or else to the description', async (t) => {
  const urlWith = async (base: string): Promise<string> => (await read(base + device())).transport.controlUrl;
  t.equal(await urlWith(''), 'http://192.0.2.5:8080/dev/control');
  t.equal(await urlWith('<URLBase>http://192.0.2.5:99/</URLBase>'), 'http://192.0.2.5:99/control');
  t.equal(await urlWith('<URLBase>http://192.0.2.6/</URLBase>'), 'http://192.0.2.5:8080/dev/control');
});

t.test("a control URL that isn't plain HTTP at the device's own address is rejected", async (t) => {
  const urls = ['http://192.0.2.6/', '//example.org/', 'https://192.0.2.5/', 'http://a:b@192.0.2.5/', 'file:///a', ''];
  for (const url of urls) await t.rejects(read(device({ url })), { code: 'BAD_MESSAGE' }, url);
});

t.test('the announced renderer is picked from several embedded ones, in any version', async (t) => {
  const zones = device({ udn: 'uuid:b' }) + device({ name: 'Zone 2', version: 3 });
  t.match(await read(`<device><deviceList>${zones}</deviceList></device>`), {
    udn: 'uuid:a',
    name: 'Zone 2',
    transport: { type: 'urn:schemas-upnp-org:service:AVTransport:3' },
  });
});

t.test('names are repaired, cleaned and shortened', async (t) => {
  const nameOf = async (name: string): Promise<string> => (await read(device({ name }))).name;
  t.equal(await nameOf('B&O &amp; <![CDATA[R&B]]> &#233;'), 'B&O & R&B é');
  t.equal(await nameOf(' a\u001b\n\u009b\u202eb '), 'a b');
  t.equal(await nameOf(`a${'🎵'.repeat(99)}`), `a${'🎵'.repeat(DEVICE_NAME_CHARACTERS_MAX / 2 - 1)}`);
  t.equal(await nameOf(''), SOURCE.host);
});

t.test('DTDs, truncated documents and excessive markup are rejected', async (t) => {
  await t.rejects(read(device({ name: '&a;' }), '<!DOCTYPE root [<!ENTITY a "b">]>'), { message: /DTD/ });
  await t.rejects(readDescription(SOURCE, `<root>${device()}`), { message: /broken XML/ });
  await t.rejects(readDescription(SOURCE, ''), { message: /broken XML/ });
  await t.rejects(read('<a>'.repeat(5_000)), { message: /too large/ });
  await t.rejects(read('<a/>'.repeat(50_000)), { message: /too large/ });
});

t.test("mistakes that don't affect the meaning are tolerated", async (t) => {
  const mistakes = ['<icon id="1" id="1"/>', '<icon id="I <3 U"/>', '<?xml version="1.0"?>'];
  for (const mistake of mistakes) t.equal((await read(mistake + device())).name, 'Amplifier', mistake);
  t.equal((await read(device(), '<?xml encoding="utf-8"?>')).name, 'Amplifier');
  t.equal((await readDescription(SOURCE, `<root>${device()}</root><root/>`)).name, 'Amplifier');
});
