// Autoplay's default, beside real older releases.
import t from 'tap';
import { song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { computer } from '../../fixtures/computer.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { FIFTH, FOURTH, releasedMissing } from '../../fixtures/released.ts';

const MUSIC = { '1.flac': song(1), '2.flac': song(2) };
const QUEUE = `queues/Anna/${'a'.repeat(32)}`;

const settingOf = (api: Listener, name: string): Promise<unknown> => api.get(`autoplay?profile=${name}`);

for (const release of [FOURTH, FIFTH] as const) {
  t.test(
    `autoplay works beside a ${release} computer, which can turn it off`,
    { skip: releasedMissing() },
    async (t) => {
      const desk = await withMusic(t, 'desk', MUSIC);
      const old = await releasedComputer(t, release, {});
      const songs = [(await desk.api.get('search')).songs[0].id];
      const start = { songs, source: { name: 'Tide', href: '' }, playing: true, autoplay: true };
      await t.rejects(old.api.post(QUEUE, start), /unknown parameter/, 'the page recognises this refusal');
      await desk.api.post(QUEUE, start);
      const seenByOld = async (): Promise<unknown> => {
        const page = await old.api.get(`${QUEUE}/entries`).catch(() => undefined);
        return [page?.source.name, page?.length > 1];
      };
      t.strictSame(...(await eventually(seenByOld, ['Tide', true])));
      t.strictSame(await settingOf(desk.api, 'Anna'), { isOn: false, isDefault: true });

      for (const isOn of [true, false]) {
        await old.api.post('autoplay', { profile: 'Anna', isOn });
        t.strictSame(...(await eventually(() => settingOf(desk.api, 'Anna'), { isOn })));
      }
      await desk.api.post('autoplay', { profile: 'Ben', isOn: false });
      await desk.peer.stop();
      const { api } = await computer(t, 'desk', desk);
      for (const name of ['Anna', 'Ben']) t.strictSame(await settingOf(api, name), { isOn: false }, `off for ${name}`);
    },
  );
}
