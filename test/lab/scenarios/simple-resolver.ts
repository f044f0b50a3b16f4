// A phone that asks for names as Android does, in a house where a peer shares its host with Avahi and with a container's bridge.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { join } from 'node:path';
import t from 'tap';
import { avahiMissing, startAvahi } from '../avahi.ts';
import { type Host, Lab } from '../lab.ts';

const beside = (name: string): string => join(import.meta.dirname, `../${name}.ts`);
const MDNS = '224.0.0.251';

t.test(
  'a phone finds a peer by name at the address of its own link, and the host by its own responder',
  { skip: skip || avahiMissing() },
  async (t) => {
    const lab = await Lab.create({ name: 'simple-resolver', hosts: 2 });
    t.teardown(() => lab.close());
    const [house, phone] = lab.hosts as [Host, Host];
    await house.run(
      'ip',
      ['-batch', '-'],
      'link add docker0 type veth peer name container\naddress add 172.17.0.1/16 dev docker0\nlink set docker0 up\nlink set container up\n',
    );
    await startAvahi(house);
    const holder = house.spawn(process.execPath, [beside('name-holder'), 'home', 'a', ''], { name: 'holder' });
    await holder.event('ready');
    const ask = async (name: string, address: string): Promise<unknown> =>
      JSON.parse((await phone.exec(process.execPath, [beside('ask-plainly'), name, address])).stdout || 'null');
    const answer = (name: string, address: string): object => ({
      id: 4711,
      questions: [{ name, type: 'A', class: 'IN' }],
      answers: [{ name, type: 'A', ttl: 10, class: 'IN', flush: false, data: address }],
    });
    t.same(await ask('sp-aaaaaaaa.local', MDNS), answer('sp-aaaaaaaa.local', house.address), 'a peer');
    const { stdout } = await house.exec('uname', ['-n']);
    t.same(
      await ask(`${stdout.trim()}.local`, house.address),
      answer(`${stdout.trim()}.local`, house.address),
      'Avahi, that was asked alone',
    );
  },
);
