// The filters and options that several pages of the library have in their menu.
import { useLocation } from 'preact-iso';
import type { ComputerJson } from '../../../lib/api/machines.ts';
import { shownName } from '../../api/computer-names.ts';
import { isFromDownloads } from '../../api/offline.ts';
import { isGuest } from '../../api/session.ts';
import type { MenuItem } from '../../components/menu.tsx';
import { withQuery } from '../../components/navigate.ts';
import { lists as words } from '../../locales/later-texts.ts';
import { common, marks } from '../../locales/texts.ts';
import { chooseComputer, chosenComputer, musicComputers } from '../../state/library/computer-filter.ts';
import { hasHidden } from '../../state/library/marks.ts';
import { libraryHref, useDownloadedOnly } from '../layout/places.ts';
import { hideItem } from './hide-item.ts';

/** Whether the page lists downloads, which record neither their computer nor how often they were played. */
export const useListsDownloads = (): boolean => useDownloadedOnly() || isFromDownloads.value;

export function useDownloadedFilter(): MenuItem {
  const { path, query, route } = useLocation();
  const isChecked = useDownloadedOnly();
  const act = (): void =>
    route(withQuery(libraryHref(path), { ...query, downloaded: isChecked ? undefined : '1' }), true);
  return { icon: 'download', text: common.downloaded, isChecked, worksOffline: true, act };
}

export const likedFilter = (isChecked: boolean, act: () => void): MenuItem => ({
  icon: 'heart',
  text: words.liked,
  isChecked,
  worksOffline: true,
  act,
});

export const sortOption = (text: string, isChecked: boolean, act: () => void): MenuItem => ({
  group: words.order,
  text,
  isChecked,
  isRadio: true,
  worksOffline: true,
  act,
});

function computerFilter(computer: ComputerJson): MenuItem {
  const isChecked = computer.id === chosenComputer.value;
  const act = (): void => chooseComputer(isChecked ? '' : computer.id);
  return { icon: 'computer', text: words.onlyFrom(shownName(computer)), isChecked, act };
}

const hideOption = (computer: ComputerJson): MenuItem => ({
  group: marks.hide.computer,
  icon: 'computer',
  text: shownName(computer),
  isChecked: hasHidden(computer.id),
  act: hideItem('computer', computer.id).act,
});

/** The items that show only one computer's music, and those that hide it from shuffle and mixes. */
export function useComputerItems(): { readonly filters: MenuItem[]; readonly options: MenuItem[] } {
  const computers = useListsDownloads() || musicComputers.value.length < 2 ? [] : musicComputers.value;
  return { filters: computers.map(computerFilter), options: isGuest.value ? [] : computers.map(hideOption) };
}
