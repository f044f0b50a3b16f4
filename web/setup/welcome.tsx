// The first visit, while there is no music yet.
import { useSignal } from '@preact/signals';
import { urlOf } from '../api/client.ts';
import { Mark } from '../layout/mark.tsx';
import { beCalled, session } from '../api/session.ts';
import { computers, status } from '../api/status.ts';
import { Button } from '../components/controls.tsx';
import { number } from '../i18n/language.ts';
import './first.css';
import { NameField } from './name-field.tsx';
import { first as words } from './words.ts';
import { COMMAND } from '../../lib/command.ts';

/** A dark house. The lit windows are the computers that are on. */
const DarkHouse = ({ lit }: { readonly lit: number }) => (
  <svg class="first-house wide" viewBox="0 0 420 420" role="img" aria-label={words.house}>
    <path fill="var(--ground)" d="M50 420V170H24L210 40l62 43V50h34v57l90 63h-26v250z" />
    {[3, 0, 4, 1, 2, 5].map((window, i) => (
      <path
        key={window}
        fill={i < lit ? 'var(--lamp)' : '#0b1a20'}
        d={`M${window % 2 ? 222 : 82} ${190 + Math.floor(window / 2) * 74}h116v54h-116z`}
      />
    ))}
  </svg>
);

/** The generated tune. It needs no queue, since nothing else can be played yet. */
function Sample() {
  const isPlaying = useSignal(false);
  return (
    <div class="line wrap">
      {isPlaying.value ? (
        <audio src={urlOf('GET /api/sample')} controls autoplay />
      ) : (
        <Button icon="play" onClick={() => (isPlaying.value = true)}>
          {words.sample}
        </Button>
      )}
      <span class="soft small">{words.sampleMore}</span>
    </div>
  );
}

export function First() {
  const on = computers.value.filter(({ isOn }) => isOn).length;
  const scan = status.value?.catalog.scan;
  const transfer = status.value?.replication.transfer;
  const title = on > 1 ? words.titleMany : words.title;
  return (
    <div class="first">
      <div>
        <p class="brand wide">
          <Mark /> spotify-peer
        </p>
        <h1>
          {title[0]}
          <br />
          {title[1]}
        </h1>
        <p class="first-intro">{words.intro}</p>
        {scan != null && <p role="status">{words.reading(number(scan.done), number(scan.total))}</p>}
        {transfer != null && <p role="status">{words.syncing(number(transfer.done), number(transfer.total))}</p>}
        <ol class="first-steps">
          {session.value?.user == null && (
            <li>
              <b>{words.name}</b>
              <NameField onName={beCalled} />
            </li>
          )}
          <li>
            <b>{words.folder}</b>
            <span class="soft">{words.folderMore}</span>
            <code>{COMMAND} start ~/Music</code>
          </li>
          <li>
            <b>{words.second}</b>
            <span class="soft">{words.secondMore}</span>
            <code>{COMMAND} start</code>
          </li>
        </ol>
        <Sample />
      </div>
      <DarkHouse lit={on} />
    </div>
  );
}
