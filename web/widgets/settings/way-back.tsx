// The link back to the computer whose page led to this one.
import type { VNode } from 'preact';
import { useLocation } from 'preact-iso';
import { nameOf } from '../../api/status.ts';
import { thisComputer as words } from '../../locales/later-texts.ts';
import { addressOn } from './computer-settings.ts';

/** The history knows the exact address that has this browser's login and downloads. A new tab has no history. */
function goBack(event: MouseEvent): void {
  if (history.length === 1) return;
  event.preventDefault();
  event.stopPropagation();
  history.back();
}

/** The query only holds an ID, so a link that someone else made can't lead out of the house. */
export function WayBack(): VNode | null {
  const { from = '' } = useLocation().query;
  const name = nameOf(from);
  const address = addressOn(from, '/house');
  if (name === undefined || address === undefined) return null;

  return (
    <a class="link" href={address} onClick={goBack}>
      {words.backTo(name)}
    </a>
  );
}
