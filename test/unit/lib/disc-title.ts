import t from 'tap';
import { ownDiscTitle } from '../../../lib/music/disc-title.ts';

t.test('a label that only numbers a disc is no title', async (t) => {
  for (const label of ['Disc 2', 'CD1', 'disk two', 'Disc 1 of 3', 'Side A', 'LP 2, Side C', 'Cara B'])
    t.equal(ownDiscTitle(label), '', label);
  for (const title of ['Disc 2: Nights', 'CD2 - Nights', 'Side B. Nights']) t.equal(ownDiscTitle(title), 'Nights');
  for (const title of ['Side Effects', 'Disco 2000', 'Discord', 'Face a Storm']) t.equal(ownDiscTitle(title), title);
});
