import { useState, type ReactNode } from 'react';
import { podsOf } from '../../observe/model/pods.ts';
import { isSystem } from '../../observe/selectors/system-namespaces.ts';
import { useRun } from '../session/use-run.ts';
import { useWorld } from '../session/use-world.ts';
import css from '../widgets/app.module.css';
import { closeDialog, Modal } from '../widgets/modal.tsx';

const INTERVALS = ['10s', '30s', '1m', '5m'];

export function MonkeyDialog(): ReactNode {
  const run = useRun();
  const namespaces = new Set(podsOf(useWorld()).map(({ namespace }) => namespace));
  const scopes = [
    ...[...namespaces].filter((namespace) => !isSystem(namespace)).flatMap(appScopes),
    { words: 'workers', label: 'Workers' },
    { words: 'control-plane', label: 'The control plane' },
    { words: 'all', label: 'Everything' },
  ];
  const [scope, setScope] = useState(scopes[0]?.words);
  const [interval, setInterval] = useState('30s');
  const command = `monkey ${scope} every ${interval}`;
  return (
    <Modal title="Chaos monkey">
      <form
        onSubmit={(event) => {
          event.preventDefault();
          closeDialog(run);
          void run.control.fault(command);
        }}
      >
        <p>It injects one random fault at a time. When you stop it, you see which faults the visitors noticed.</p>
        <label>
          Scope
          <select value={scope} onChange={(event) => setScope(event.target.value)}>
            {scopes.map(({ words, label }) => (
              <option key={words} value={words}>
                {label}
              </option>
            ))}
          </select>
        </label>
        <label>
          A fault every
          <select value={interval} onChange={(event) => setInterval(event.target.value)}>
            {INTERVALS.map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
        </label>
        <p className={css.small}>
          In a terminal: <code translate="no">fault {command}</code>
        </p>
        <div className={css.row}>
          <button type="button" className={css.button} onClick={() => closeDialog(run)}>
            Cancel
          </button>
          <button type="submit" className={`${css.button} ${css.main}`}>
            Start
          </button>
        </div>
      </form>
    </Modal>
  );
}

function appScopes(namespace: string): { readonly words: string; readonly label: string }[] {
  const [flag, where] = namespace === 'default' ? ['', ''] : [` -n ${namespace}`, ` in ${namespace}`];
  return [
    { words: `apps${flag}`, label: `Applications${where}` },
    { words: `pods${flag}`, label: `Single Pods${where}` },
  ];
}
