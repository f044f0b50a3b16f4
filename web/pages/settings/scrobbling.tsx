// The Scrobbling section of the settings, and its dialog for connecting.
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { SCROBBLE_SERVICES, SERVICE_TITLES, type ServiceName } from '../../../lib/api/scrobbling-names.ts';
import type { ScrobblingJson } from '../../../lib/api/scrobbling.ts';
import { entryFor } from '../../../lib/api/later-values.ts';
import { shownName } from '../../api/computer-names.ts';
import { api } from '../../api/client.ts';
import { profile, session } from '../../api/session.ts';
import { computerName } from '../../api/status.ts';
import { pollWhileVisible } from '../../api/visibility.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { askToConfirm } from '../../components/forms/confirm-sheet.tsx';
import { CollapsedSection } from '../../components/forms/section.tsx';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { date, timeOfDay } from '../../locales/format.ts';
import { scrobbling as words } from '../../locales/later-texts.ts';
import { LoginGate } from '../../widgets/accounts/login-gate.tsx';

/** The counts are polled. Sending a play causes no event, which would reveal when a private listener is listening. */
const REFRESH_MS = 3_000;
const FIELDS = { listenbrainz: ['token', 'url'], lastfm: ['apiKey', 'apiSecret', 'url'] } as const;

interface Props {
  readonly service: ServiceName;
  readonly link: ScrobblingJson | undefined;
  readonly onChange: () => void;
}

/** On an open network, connecting or disconnecting a service needs the computer's own login. */
const mayChange = (): boolean => !session.value?.open || session.value.machine === true;

function ConnectSheet({ service, link, onChange }: Props): VNode {
  const typed = useSignal({ token: '', apiKey: '', apiSecret: '', url: link?.url ?? '' });
  const approveUrl = useSignal<string | null>(null);
  const isUnapproved = useSignal(false);
  const { attempt, fault } = useAttempt();

  const connect = async (): Promise<void> => {
    const who = { profile: profile.value };
    if (approveUrl.value) {
      isUnapproved.value = !(await api('POST /api/scrobbling/finish', { body: who })).connected;
      if (isUnapproved.value) return;
    } else {
      const body = { ...who, service, ...typed.value };
      approveUrl.value = (await api('POST /api/scrobbling/connect', { body })).approveUrl;
      if (approveUrl.value) return;
    }

    onChange();
    closeSheet();
  };

  const submit = (event: Event): void => {
    event.preventDefault();
    void attempt(connect, { BAD_USAGE: words.rejected });
  };

  const fields = FIELDS[service].map((key, i) => (
    <label key={key} class="setting-field">
      {words[key]}
      <span class="field">
        <input
          {...(key === 'url' ? { inputMode: 'url' } : { type: 'password' })}
          // Otherwise a browser may fill in the account's password.
          autocomplete={key === 'url' ? 'off' : 'new-password'}
          required={key === 'token'}
          autofocus={i === 0}
          value={typed.value[key]}
          onInput={(event) => (typed.value = { ...typed.value, [key]: event.currentTarget.value })}
        />
      </span>
    </label>
  ));

  const computer = computerName();
  const instructions = service === 'lastfm' ? words.lastfm(computer) : words.listenbrainz;
  return (
    <Sheet title={SERVICE_TITLES[service]} onClose={closeSheet}>
      <form class="setting-form" onSubmit={submit}>
        <p>{approveUrl.value ? words.approve : instructions}</p>
        {approveUrl.value ? (
          <a class="button" href={approveUrl.value} target="_blank" rel="noreferrer">
            {words.openLastfm}
          </a>
        ) : (
          fields
        )}
        <p class="soft small">{words.storedOn(computer)}</p>
        {fault ?? (isUnapproved.value && <p role="alert">{words.unapproved}</p>)}
        <Button type="submit" class="main">
          {approveUrl.value ? words.finish : words.connect}
        </Button>
      </form>
    </Sheet>
  );
}

function SkippedPlays({ link: { skipped, skippedPlays = [] } }: { readonly link: ScrobblingJson }): VNode | null {
  if (skippedPlays.length === 0) return null;
  return (
    <details class="setting-details small">
      <summary>{skipped > skippedPlays.length ? words.latestSkippedPlays : words.skippedPlays}</summary>
      <ul>
        {skippedPlays.map(({ song, title, artist, atMs }) => (
          <li key={`${atMs} ${song}`} class="setting-text">
            <b dir="auto">{title || words.unknownSong}</b>
            <span class="soft">{[artist, `${date(atMs)}, ${timeOfDay(atMs)}`].filter(Boolean).join(' · ')}</span>
          </li>
        ))}
      </ul>
    </details>
  );
}

function Row(props: Props): VNode {
  const { service, link, onChange } = props;
  const act = () =>
    api('POST /api/scrobbling/disconnect', { body: { profile: profile.value, service } }).then(onChange);
  const ending = { title: SERVICE_TITLES[service], text: words.disconnectMore, action: words.disconnect, act };
  return (
    <div class="setting wrap" role="group" aria-label={SERVICE_TITLES[service]}>
      <span class="setting-text">
        <b>{[SERVICE_TITLES[service], link?.user].filter(Boolean).join(' · ')}</b>
        <span class="soft small">
          {link ? words.sends(shownName(link.computer), new URL(link.url).host) : words.off}
        </span>
        {link && <span class="soft small">{words.counts(link.sent, link.waiting, link.skipped)}</span>}
        {link?.problem && <span class="small">{entryFor(words.problems, link.problem) ?? link.problem}</span>}
      </span>
      {mayChange() && (
        <span class="line wrap">
          <Button onClick={() => openSheet(<ConnectSheet {...props} />)}>{link ? words.again : words.connect}</Button>
          {link && <Button onClick={() => askToConfirm(ending)}>{words.disconnect}</Button>}
        </span>
      )}
      {link && <SkippedPlays link={link} />}
    </div>
  );
}

function Services(): VNode {
  const links = useSignal<readonly ScrobblingJson[]>([]);
  const edits = useSignal(0);
  const name = profile.value;

  useEffect(() => {
    let isShown = true;
    const refresh = async (): Promise<void> => {
      const all = await api('GET /api/scrobbling', { query: { profile: name } }).catch(() => undefined);
      if (isShown && all) links.value = all;
      if (all?.length === 0) stop();
    };
    const stop = pollWhileVisible(refresh, REFRESH_MS);
    void refresh();
    return () => {
      isShown = false;
      stop();
    };
  }, [name, edits.value]);

  const services = SCROBBLE_SERVICES.filter(
    (service) => mayChange() || links.value.some((one) => one.service === service),
  );
  return (
    <>
      {services.map((service) => (
        <Row
          key={service}
          service={service}
          link={links.value.find((one) => one.service === service)}
          onChange={() => (edits.value += 1)}
        />
      ))}
      {!mayChange() && <LoginGate needs="machine" to="scrobbling" />}
    </>
  );
}

export const Scrobbling = (): VNode => (
  <CollapsedSection id="scrobbling" title={words.title} about={words.about}>
    <Services />
  </CollapsedSection>
);
