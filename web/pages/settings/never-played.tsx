// The list of hidden music, with buttons to unhide it.
import type { HiddenJson } from '../../../lib/api/hidden.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { shownName } from '../../api/computer-names.ts';
import { useQuery } from '../../api/use-query.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { Button } from '../../components/controls.tsx';
import { showError } from '../../components/toast.tsx';
import { settings as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { CollapsedSection } from '../../components/forms/section.tsx';

/** Renders nothing while nothing is hidden. */
export function NeverPlayed() {
  const things =
    useQuery('GET /api/hidden', { query: { profile: profile.value } }, ['ownHidden']).value.value?.hidden ?? [];
  if (things.length === 0) return null;
  const show = (what: HiddenJson['hidden'][number]['what'], id: string): Promise<unknown> => {
    const kind = `${what}s`;
    return api('POST /api/hidden', { body: { profile: profile.value, [kind]: [id], hidden: false } }).catch(showError);
  };
  return (
    <CollapsedSection id="never" title={words.never}>
      <ul>
        {things.map(({ what, id, name }) => (
          <li key={id} class="setting">
            <span class="setting-text" dir="auto">
              {what === 'computer' ? shownName({ id, name }) : name || common.unknownTitle}
              <span class="soft small">{entryFor(words.hiddenKinds, what) ?? what}</span>
            </span>
            <Button onClick={() => void show(what, id)}>{words.playAgain}</Button>
          </li>
        ))}
      </ul>
    </CollapsedSection>
  );
}
