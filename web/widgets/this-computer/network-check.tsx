// The dialog that runs the checks of `doctor`, and saves their report.
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Output } from '../../../lib/api/request.ts';
import { shownName } from '../../api/computer-names.ts';
import { apiHere } from '../../api/client.ts';
import { computerName, computers } from '../../api/status.ts';
import { Button } from '../../components/controls.tsx';
import { useAttempt } from '../../components/forms/attempt.tsx';
import { saveBlob } from '../../components/save.ts';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { access, thisComputer as words } from '../../locales/later-texts.ts';
import { sentenceText } from '../../locales/sentence-text.ts';
import { askToTrust } from '../accounts/network-access.tsx';
import '../../components/forms/forms.css';

const save = (report: object): void =>
  saveBlob(new Blob([JSON.stringify(report, null, 2)], { type: 'application/json' }), 'spotify-peer-report.json');

type Finding = Output<'POST /api/diagnostics/network'>['findings'][number];

function named(finding: Finding): Finding {
  const text = (field: 'cause' | 'evidence' | 'advice'): string =>
    finding.parts ? sentenceText(finding.parts[field], computerName()) : finding[field];
  return { id: finding.id, cause: text('cause'), evidence: text('evidence'), advice: text('advice') };
}

function NetworkCheck(): VNode {
  const [result, setResult] = useState<Output<'POST /api/diagnostics/network'>>();
  const { isBusy, attempt, fault } = useAttempt();
  useEffect(() => void attempt(() => apiHere('POST /api/diagnostics/network').then(setResult)), []);
  return (
    <Sheet title={words.checkNetwork} onClose={closeSheet}>
      <p role="status">{isBusy ? words.checking : result?.findings.length === 0 && words.noFindings}</p>
      {fault}
      {result?.findings.map(named).map(({ id, cause, evidence, advice }) => (
        <div key={id} class="setting-note" role="alert">
          <b>{words.cause(id, cause)}</b>
          {id === 'nobody-answers' && computers.value.length === 1 && <p>{words.normalAlone}</p>}
          {id === 'untrusted-lan' ? (
            <Button onClick={() => askToTrust()}>{access.trust}</Button>
          ) : (
            <p lang="en" style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
              {`${evidence}\n\n${advice}`}
            </p>
          )}
        </div>
      ))}
      {result?.computers.map(({ id, name, answers }) => (
        <p key={id}>{(answers ? words.responds : words.silent)(shownName({ id, name }))}</p>
      ))}
      {result && <Button onClick={() => save(result.report)}>{words.saveReport}</Button>}
    </Sheet>
  );
}

export const openNetworkCheck = (): void => openSheet(<NetworkCheck />);
