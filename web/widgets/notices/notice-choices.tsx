// Switches for the kinds of notices.
import { isWanted, type Notice, want } from './choice.ts';
import './notice-choices.css';
import { notices as words } from '../../locales/later-texts.ts';

export const NoticeChoices = () => (
  <fieldset class="notice-choices">
    <legend class="unseen">{words.title}</legend>
    {(Object.keys(words.kinds) as Notice[]).map((notice) => (
      <label key={notice} class="line">
        <input
          type="checkbox"
          role="switch"
          class="switch"
          checked={isWanted(notice)}
          onChange={({ currentTarget }) => want(notice, currentTarget.checked)}
        />
        {words.kinds[notice]}
      </label>
    ))}
  </fieldset>
);
