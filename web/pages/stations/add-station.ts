// Adds a station, or shows the one that already has its address.
import { api, type BodyOf } from '../../api/client.ts';
import { navigate, withQuery } from '../../components/navigate.ts';
import { closeSheet } from '../../components/sheet.tsx';
import { showToast } from '../../components/toast.tsx';
import { stationsPage as words } from '../../locales/later-texts.ts';

export async function addStation(body: BodyOf<'POST /api/stations'>): Promise<void> {
  const { id, listedAs } = await api('POST /api/stations', { body });
  closeSheet();
  if (listedAs === undefined) return;

  navigate(withQuery('/stations', { id }));
  showToast(words.listedAs(listedAs));
}
